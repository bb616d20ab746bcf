import { expect, it, vi } from 'vitest';
import { DUAL_NODE } from '#course/start/presets.ts';
import { simulationOf } from '#course/start/simulation.ts';
import { typedLine } from '#shell/typed-line.ts';
import { operationsOf } from '#simulator/story/operations.ts';
import { stepsOf } from '#simulator/story/steps.ts';

it.each([
  ['steps', stepsOf],
  ['operations', operationsOf],
])('reads each event once, and finds the same %s as a pass from the start', (_, scan) => {
  const run = simulationOf(DUAL_NODE);
  const lineOf = vi.fn(typedLine);
  for (const kind of ['power-off', 'power-on', 'power-off'] as const) {
    run.apply({ kind: 'hardware.fault', fault: { kind, host: 'PMX1' } });
    for (const ms of [1, 5000, 60_000, 900_000]) {
      run.apply({ kind: 'advance', ms });
      const { world } = run;
      expect(scan(world, lineOf)).toEqual(scan({ ...world, events: [...world.events] }, typedLine));
    }
  }
  expect(scan(run.world, lineOf)).not.toHaveLength(0);
  expect(lineOf).toHaveBeenCalledTimes(run.world.events.length);
});
