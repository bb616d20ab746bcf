/** These labs depend on objects that the World holds in several places. JSON loses that; a checkpoint must not. */
import { expect, test } from 'vitest';
import { lab as loseSeconds } from '../../../../labs/lose-seconds/lab.ts';
import { lab as moveGuests } from '../../../../labs/move-guests/lab.ts';
import { playAtOnce } from '../../../../src/course/demo/step-run.ts';
import { simulationStage } from '../../../../src/course/script/stage.ts';
import { shellDefinition, startSimulation } from '../../../../src/shell/simulation.ts';
import { Simulation } from '../../../../src/simulator/kernel/simulation.ts';

test.each([moveGuests, loseSeconds])(
  '$id continues identically from a copy of its World',
  { timeout: 30_000 },
  (lab) => {
    const definition = shellDefinition(lab.scenario, 1);
    const original = startSimulation(lab.scenario);
    let copy = startSimulation(lab.scenario);
    for (const step of [...lab.before, ...lab.steps]) {
      for (const each of [original, copy]) expect(playAtOnce(step, simulationStage(each))).toBeUndefined();
      const world = copy.snapshot() ?? expect.unreachable();
      copy = new Simulation({ ...definition, start: () => world });
    }
    for (const each of [original, copy]) each.apply({ kind: 'advance', ms: 600_000 });
    expect(copy.world).toEqual(original.world);
  },
);
