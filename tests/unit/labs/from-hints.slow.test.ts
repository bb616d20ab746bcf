/** Every lab can be finished with its buttons and the commands of each step's last hint, without touching the clock. */

import { describe, expect, it } from 'vitest';
import type { Step } from '#course/exercise/exercise.ts';
import { isLrmActive } from '#course/exercise/facts/cluster.ts';
import { type Command, commandsOf } from '#course/script/script.ts';
import { loadExercise } from '#site/exercises/index.ts';
import { expectGradedAsShown, recorder } from '../course/assignment/grading.ts';
import { allLabs, clusterLabs as labs } from './all-labs.ts';
import { type Learner, openLab } from './learner.ts';
import { expectValidQuestion } from './valid-question.ts';

const splitCommands = (line: string) => (/^(for|while) /.test(line) ? [line] : line.split('; '));

/** The commands in a hint, as patterns. A word in capitals stands for arguments, but never for an option. */
function commandPatterns(hint: string): readonly RegExp[] {
  return [...hint.matchAll(/`([a-z][^`]*)`/g)]
    .flatMap(([, code = '']) => splitCommands(code))
    .map((code) => code.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/\b[A-Z]{3,}\b/g, '(?!-)(?:(?! -).)+'))
    .map((pattern) => new RegExp(`^${pattern}$`));
}

/** The parts of the step's solution that its last hint spells out. */
function hintedCommands({ solution, hints }: Step): readonly Command[] {
  const patterns = commandPatterns(hints.at(-1) ?? '');
  return commandsOf(solution)
    .flatMap((command) => splitCommands(command.text).map((text) => ({ ...command, text })))
    .filter(({ text }) => patterns.some((pattern) => pattern.test(text.replace('man -P cat', 'man'))));
}

function followHint(learner: Learner, step: Step, german: Step): void {
  // A guided lab shows the commands without a hint.
  const shown = learner.controller.lab.guided ? ({ solution }: Step) => commandsOf(solution) : hintedCommands;
  const commands = shown(step);
  expect(
    shown(german).map(({ text }) => text),
    step.id,
  ).toEqual(commands.map(({ text }) => text));
  expect(commands.length > 0, `${step.id}: command in the last hint`).toBe(
    commandsOf(step.solution).length > 0,
  );
  for (const { fault } of step.solution.filter(({ kind }) => kind === 'fault')) {
    expect(step.buttons.map((button) => button.fault)).toContainEqual(fault);
    learner.press(fault);
  }
  if (step.clock === 'manual') {
    expect(step.task).toMatch(/let time run/i);
    expect(learner.view().questions, `${step.id} ran by itself`).toEqual([]);
    learner.controller.clock.wait();
    learner.untilPaused();
  }
  for (const { host, text, answers } of commands) learner.type(host, text, answers);
}

/** True if the guide shows the current state of the goals and has not stayed on a finished step. */
function isUpToDate({ controller, view, stage }: Learner): boolean {
  const step = controller.lab.steps[view().stepIndex];
  if (!step) return true;
  const met = step.goals.map(({ isMet }) => isMet(stage.world));
  const isOpen =
    met.includes(false) || step.guards.some(({ isMet }) => !isMet(stage.world)) || step.questions.length > 0;
  return isOpen && view().goals.every(({ isMet }, index) => isMet === met[index]);
}

describe.each(labs.map((lab) => [lab.id, lab] as const))('%s', (_, lab) => {
  it('is finished from its hints, notices each goal at once, is graded as shown, and reopens finished', async () => {
    const learner: Learner = await openLab(lab, undefined, () => expect(isUpToDate(learner)).toBe(true));
    const { answer, work } = recorder(learner);
    const handedIn = [{ work: work(), shown: 0 }];
    for (const [index, step] of lab.steps.entries()) {
      expect(learner.warnings(), step.id).toEqual([]);
      followHint(learner, step, (await loadExercise(lab.id, 'de')).steps[index]);
      for (const question of learner.view().questions) expectValidQuestion(question, 'en');
      // The next step may ask its questions at once.
      if (step.questions.length > 0) answer();
      learner.goOn();
      expect(learner.view().stepIndex, step.id).toBe(index + 1);
      handedIn.push({ work: work(), shown: index + 1 });
    }
    await expectGradedAsShown(lab, handedIn);
    const { controller } = await openLab(lab, learner.link());
    expect([controller.history, controller.taken]).toEqual([
      learner.controller.history,
      learner.controller.taken,
    ]);
  });
});

it.each(['L2.4', 'LAB-11', 'LAB-12'])(
  '%s starts with HA active, so an immediate power cut takes a full failover',
  async (id) => {
    const lab = labs.find((one) => one.id === id);
    const fault = lab?.steps[0]?.buttons[0]?.fault;
    if (!lab || fault?.kind !== 'power-off') throw new Error(`${id} does not begin with a power cut.`);
    expect(isLrmActive((await openLab(lab)).stage.world, fault.host)).toBe(true);
  },
);

it('every task that asks a question lets the learner enter an answer', () => {
  const steps = allLabs.flatMap((lab) => [...lab.steps]);
  const unanswered = steps.filter(
    ({ task, questions, prediction }) => task.includes('?') && questions.length === 0 && !prediction,
  );
  expect(unanswered.map(({ task }) => task)).toEqual([]);
});
