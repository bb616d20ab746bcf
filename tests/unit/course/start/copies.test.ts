/** These labs depend on shared object references in the World. JSON loses those; a checkpoint must not. */

import { expect, test } from 'vitest';
import { playStep } from '#course/exercise/play.ts';
import { shellDefinition, startSimulation } from '#shell/simulation.ts';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { loadExercise } from '#site/exercises/index.ts';

test.each(['L1.2', 'L5.2'])('%s continues identically from a copy of its World', async (id) => {
  const { start, setups, revision, steps } = await loadExercise(id);
  const setup = { ...steps[0], solution: setups[revision], goals: [], guards: [] };
  const definition = shellDefinition(start.cluster, 1);
  const original = startSimulation(start.cluster);
  let copy = startSimulation(start.cluster);
  for (const step of [setup, ...steps]) {
    for (const each of [original, copy]) expect(playStep(step, each)).toBeUndefined();
    const world = copy.snapshot() ?? expect.unreachable();
    copy = new Simulation({ ...definition, start: () => world });
  }
  for (const each of [original, copy]) each.apply({ kind: 'advance', ms: 600_000 });
  expect(copy.world).toEqual(original.world);
});
