/** A page's prepared World must give the same run as the setup that it stands for. */
import { expect, test } from 'vitest';
import { labIds, loadExercise, loadSetup } from '../../../labs/index.ts';
import type { Step } from '../../../src/course/exercise/exercise.ts';
import { playStep } from '../../../src/course/exercise/play.ts';
import { packWorld, unpackWorld } from '../../../src/course/start/packed-world.ts';
import { DUAL_NODE } from '../../../src/course/start/presets.ts';
import { loadSimulation } from '../../../src/course/start/simulation.ts';
import type { Start } from '../../../src/course/start/start.ts';
import { definitionOf } from '../../../src/shell/on-demand.ts';
import { Simulation } from '../../../src/simulator/kernel/simulation.ts';

const labs = await Promise.all(labIds.map((id) => loadExercise(id)));
const pages: { id: string; start: Start; steps: readonly Step[] }[] = [
  ...labs.flatMap(({ id, start, steps }) => (start ? [{ id, start, steps }] : [])),
  { id: 'the terminal', start: { cluster: 'pair-qdevice' }, steps: [] },
  { id: 'the sandbox', start: DUAL_NODE, steps: [] },
];

/** Values, key order and which objects are shared, written down without the code under test. */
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

test.each(pages)(
  '$id runs alike from its prepared World and from its setup',
  { timeout: 60_000 },
  async ({ start, steps }) => {
    const fromSetup = await loadSimulation(start, loadSetup);
    const prepared = new Simulation(definitionOf(unpackWorld(packWorld(fromSetup.world))));
    expect(describeGraph(prepared.world)).toBe(describeGraph(fromSetup.world));

    for (const run of [fromSetup, prepared]) {
      for (const step of steps) expect(playStep(step, run)).toBeUndefined();
      run.apply({ kind: 'hardware.fault', fault: { kind: 'power-off', host: 'PMX1' } });
      run.apply({ kind: 'advance', ms: 200_000 });
    }
    expect(prepared.journal).toEqual(fromSetup.journal);
    expect(describeGraph(prepared.world)).toBe(describeGraph(fromSetup.world));
  },
);
