/** Every lab can be finished with its buttons and the commands of each step's last hint, without touching the clock. */
import { describe, expect, it } from 'vitest';
import { labIds, loadLab } from '../../../labs/index.ts';
import type { TypedCommand } from '../../../src/course/demo/screenplay.ts';
import { isLrmActive } from '../../../src/course/exercise/facts/cluster.ts';
import type { LabStep } from '../../../src/course/lab/lab.ts';
import { type Learner, openLab } from './learner.ts';
import { expectSoundQuestion } from './sound-question.ts';

const allLabs = await Promise.all(labIds.map(loadLab));
const labs = allLabs.filter((lab) => 'scenario' in lab);

const splitCommands = (line: string) => (/^(for|while) /.test(line) ? [line] : line.split('; '));

/** The commands in a hint, as patterns. A word in capitals stands for arguments, but never for an option. */
function skeletons(hint: string): readonly RegExp[] {
  return [...hint.matchAll(/`([a-z][^`]*)`/g)]
    .flatMap(([, code = '']) => splitCommands(code))
    .map((code) => code.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace(/\b[A-Z]{3,}\b/g, '(?!-)(?:(?! -).)+'))
    .map((pattern) => new RegExp(`^${pattern}$`));
}

/** The parts of the step's solution that its last hint spells out. */
function hintedCommands({ commands, hints }: LabStep, lang: 'de' | 'en'): readonly TypedCommand[] {
  const patterns = skeletons(hints.at(-1)?.[lang] ?? '');
  return commands
    .flatMap((command) => splitCommands(command.line).map((line) => ({ ...command, line })))
    .filter(({ line }) => patterns.some((pattern) => pattern.test(line.replace('man -P cat', 'man'))));
}

function followHint(learner: Learner, step: LabStep): void {
  const commands = hintedCommands(step, 'en');
  expect(hintedCommands(step, 'de'), step.id).toEqual(commands);
  expect(commands.length > 0, `${step.id}: command in the last hint`).toBe(step.commands.length > 0);
  for (const fault of step.faults ?? []) {
    expect(step.buttons?.map((button) => button.fault)).toContainEqual(fault);
    learner.press(fault);
  }
  if (step.clock === 'manual') {
    expect(step.caption.en).toMatch(/let time run/i);
    expect(learner.view().questions, `${step.id} ran by itself`).toEqual([]);
    learner.guide.clock.wait();
    learner.untilPaused();
  }
  for (const { on, line, answers } of commands) learner.type(on, line, answers);
}

/** The guide shows what is true now, and has not stayed at a step that is finished. */
function isUpToDate({ guide, view, stage }: Learner): boolean {
  const step = guide.lab.steps[view().stepIndex];
  if (!step) return true;
  const met = step.checks.map(({ isMet }) => isMet(stage.world));
  const isOpen = met.includes(false) || step.questions !== undefined;
  return isOpen && view().checks.every(({ isMet }, index) => isMet === met[index]);
}

describe.each(labs.map((lab) => [lab.id, lab] as const))('%s', (_, lab) => {
  it('is finished from its hints, notices each goal at once, and reopens finished', async () => {
    const learner: Learner = await openLab(lab, undefined, () => expect(isUpToDate(learner)).toBe(true));
    for (const [index, step] of lab.steps.entries()) {
      expect(
        learner.view().checks.filter(({ warning }) => warning),
        step.id,
      ).toEqual([]);
      followHint(learner, step);
      for (const question of learner.view().questions) expectSoundQuestion(question);
      learner.answer();
      expect(learner.view().stepIndex, step.id).toBe(index + 1);
    }
    const { guide } = await openLab(lab, learner.link());
    expect([guide.history, guide.taken]).toEqual([learner.guide.history, learner.guide.taken]);
  });
});

it.each(['L2.4', 'LAB-11', 'LAB-12'])(
  '%s starts with HA active, so an immediate power cut takes a full failover',
  async (id) => {
    const lab = labs.find((one) => one.id === id);
    const fault = lab?.steps[0]?.faults?.[0];
    if (!lab || fault?.kind !== 'power-off') throw new Error(`${id} does not begin with a power cut.`);
    expect(isLrmActive((await openLab(lab)).stage.world, fault.host)).toBe(true);
  },
);

it('takes an answer wherever a task asks a question', () => {
  const steps = allLabs.flatMap((lab) => [...lab.steps]);
  const unanswered = steps.filter(
    ({ caption, questions }) => /\?/.test(caption.de + caption.en) && !questions,
  );
  expect(unanswered.map(({ caption }) => caption.en)).toEqual([]);
});
