/** Types each lab's solution, and checks its setup, its questions and its prepared World on that one run. */
import { describe, expect, test } from 'vitest';
import type { Step } from '#course/exercise/exercise.ts';
import { playStep } from '#course/exercise/play.ts';
import { packWorld, unpackWorld } from '#course/start/packed-world.ts';
import { DUAL_NODE } from '#course/start/presets.ts';
import { loadSimulation } from '#course/start/simulation.ts';
import type { Start } from '#course/start/start.ts';
import { LANGUAGES } from '#i18n/language.ts';
import { definitionOf } from '#shell/on-demand.ts';
import type { ShellWorld } from '#shell/types.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { loadExercise, loadSetup } from '#site/exercises/index.ts';
import { quota } from '../support/quota.ts';
import { allLabs } from './all-labs.ts';
import { expectValidQuestion } from './valid-question.ts';

/** Serialises values, key order and shared objects without using the code under test. */
function describeGraph(world: unknown): string {
  const numbers = new Map<unknown, number>();
  return JSON.stringify(world, (_key, value: unknown) => {
    if (value === undefined || typeof value === 'number')
      return `${Object.is(value, -0) ? '-' : ''}${value}!`;
    if (typeof value !== 'object' || value === null) return value;
    if (numbers.has(value)) return `object ${numbers.get(value)}`;
    numbers.set(value, numbers.size);
    return value;
  });
}

/** Equal Worlds could still run differently because of state outside them, which one run on each cluster shows. */
const needsSecondRun = quota(1);

/** A page's prepared World must give the same run as the setup that it replaces. */
async function playBothWays(
  start: Start,
  steps: readonly Step[],
  afterStep?: (index: number, world: ShellWorld) => void,
) {
  const fromSetup = await loadSimulation(start, loadSetup);
  const prepared = new Simulation(definitionOf(unpackWorld(packWorld(fromSetup.world))));
  expect(describeGraph(prepared.world)).toBe(describeGraph(fromSetup.world));

  const runs = needsSecondRun([JSON.stringify(start.cluster)]) ? [fromSetup, prepared] : [fromSetup];
  for (const run of runs) {
    for (const [index, step] of steps.entries()) {
      expect(playStep(step, run)).toBeUndefined();
      if (run === fromSetup) afterStep?.(index, run.world);
    }
    if (!runs.includes(prepared)) return;
    run.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
    run.apply({ kind: 'advance', ms: 200_000 });
  }
  expect(prepared.journal).toEqual(fromSetup.journal);
  expect(describeGraph(prepared.world)).toBe(describeGraph(fromSetup.world));
}

describe.each(allLabs)('$id', async ({ id, start, steps }) => {
  const translations = await Promise.all(LANGUAGES.map((lang) => loadExercise(id, lang)));

  function expectValidQuestions(index: number, world?: ShellWorld): void {
    for (const { lang, steps } of translations)
      for (const question of steps[index].questions.map(({ ask }) => ask(world))) {
        expectValidQuestion(question, lang);
        // The right answer is explained; telling the learner where to look comes too late for it.
        for (const { right, why } of 'options' in question ? question.options : [])
          if (right)
            expect(why, question.id).not.toMatch(/^(Check|Look|Read|See|(Prüfen|Achten|Lesen|Sehen) Sie)\b/);
      }
  }

  if (!start) {
    test('grades right and wrong answers', () => {
      for (const index of steps.keys()) expectValidQuestions(index);
    });
    return;
  }

  test('keeps its setup hidden', async () => {
    const { world } = await loadSimulation(start, loadSetup);
    expect(world.output.filter(({ stream }) => stream === 'echo')).toEqual([]);
    expect(Object.values(world.shell.sessions).flatMap(({ history }) => history)).toEqual([]);
  });

  test('grades right and wrong answers, and has an equal prepared World', () =>
    playBothWays(start, steps, expectValidQuestions));
});

test.each([
  ['terminal', { cluster: 'pair-qdevice' }],
  ['sandbox', DUAL_NODE],
])('the %s runs identically from its prepared World', (_, start) => playBothWays(start, []));
