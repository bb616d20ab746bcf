import { expect, test } from 'vitest';
import { Simulation } from '#simulator/kernel/simulation.ts';
import { type ToyWorld, toyDefinition } from './toy-subsystem.ts';

test.each([
  ['rewind', (simulation: Simulation<ToyWorld>) => simulation.rewindToTime(5000)],
  ['undo', (simulation: Simulation<ToyWorld>) => simulation.undo()],
])('checkpoints of a future that %s discarded are never used again', (_, goBack) => {
  const simulation = new Simulation(toyDefinition);
  simulation.apply({ kind: 'advance', ms: 10_000 });
  simulation.apply({ kind: 'toy.count', name: 'discarded' });
  simulation.apply({ kind: 'advance', ms: 120_000 });
  goBack(simulation);
  simulation.apply({ kind: 'toy.count', name: 'kept' });
  simulation.apply({ kind: 'advance', ms: 200_000 });
  simulation.rewindToTime(100_000);
  const replayed = new Simulation(toyDefinition);
  replayed.replay({ entries: simulation.journal.entries, endMs: 100_000 });
  expect(simulation.world.counters).toEqual({ kept: 1 });
  expect(simulation.world).toEqual(replayed.world);
});

test.each([500, 5000])('a replay of %i inputs copies the World at most 48 times', (length) => {
  let copies = 0;
  const clone = (world: ToyWorld) => {
    copies++;
    return toyDefinition.clone(world);
  };
  const input = { kind: 'toy.count', name: 'a' } as const;
  const entries = Array.from({ length }, (_, at) => ({ atMs: at * 60_000, input }));
  const simulation = new Simulation({ ...toyDefinition, clone });
  simulation.replay({ entries, endMs: length * 60_000 });
  expect(copies).toBeLessThanOrEqual(48);
  simulation.rewindToPosition(321);
  expect(simulation.world.counters.a).toBe(321);
});
