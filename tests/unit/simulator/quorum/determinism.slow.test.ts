/** The same seed and inputs always give the same World, also after rewinding and replaying. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { clusterSubsystems, type World } from '#simulator/cluster.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import { cloneWorld, Simulation } from '#simulator/kernel/simulation.ts';
import { createWorld } from '#simulator/scenario.ts';
import { presets } from '#simulator/scenarios/presets.ts';
import { testSeed } from '../../../seed.ts';

const host = fc.constantFrom('PMX1', 'PMX2', 'zeuge');
const nic = fc.constantFrom('eno1');
const fault: fc.Arbitrary<Fault> = fc.oneof(
  fc.record({ kind: fc.constantFrom('power-off' as const, 'power-on' as const, 'reset' as const), host }),
  fc.record({ kind: fc.constantFrom('plug' as const, 'unplug' as const), host, nic }),
  fc.record({
    kind: fc.constantFrom('switch-off' as const, 'switch-on' as const),
    switch: fc.constantFrom('lan', 'corosync0', 'corosync1'),
  }),
  fc.record({ kind: fc.constant('partition' as const), groups: fc.array(fc.array(host), { maxLength: 3 }) }),
  fc.constant({ kind: 'heal' } as const),
);

function run(seed: number, from?: World): Simulation<World> {
  return new Simulation<World>({
    start: () => from ?? createWorld(presets['pair-qdevice'], seed),
    subsystems: clusterSubsystems,
    clone: (world) => cloneWorld(world, ['events']),
  });
}

const history = fc.array(fc.tuple(fault, fc.integer({ min: 0, max: 20_000 })), {
  minLength: 1,
  maxLength: 8,
});

function play(simulation: Simulation<World>, moves: readonly (readonly [Fault, number])[]): void {
  for (const [move, ms] of moves) {
    simulation.apply({ kind: 'hardware.fault', fault: move });
    simulation.apply({ kind: 'advance', ms });
  }
}

describe('a run', () => {
  test('is a function of seed and inputs', async () => {
    await fc.assert(
      fc.property(history, fc.nat(1000), (moves, seed) => {
        const [a, b] = [run(seed), run(seed)];
        play(a, moves);
        play(b, moves);
        expect(JSON.stringify(a.world)).toBe(JSON.stringify(b.world));
      }),
      { numRuns: 25, seed: testSeed(4) },
    );
  });

  test('reaches the same final World after any rewind', async () => {
    await fc.assert(
      fc.property(history, fc.nat(100), (moves, percent) => {
        const simulation = run(11);
        play(simulation, moves);
        const end: unknown = JSON.parse(JSON.stringify(simulation.world));
        const endMs = simulation.nowMs;
        simulation.rewindToTime((endMs * percent) / 100);
        simulation.rewindToTime(endMs);
        expect(JSON.parse(JSON.stringify(simulation.world))).toEqual(end);
      }),
      { numRuns: 25, seed: testSeed(5) },
    );
  });

  test('differs with the seed', () => {
    const [a, b] = [run(1), run(2)];
    for (const simulation of [a, b]) play(simulation, [[{ kind: 'power-off', host: 'PMX2' }, 20_000]]);
    const times = (simulation: Simulation<World>) =>
      simulation.world.events
        .filter((event) => event.type === 'quorum.membership')
        .map((event) => event.atMs);
    expect(times(a)).not.toEqual(times(b));
  });

  test('survives being written as JSON', () => {
    const simulation = run(3);
    play(simulation, [[{ kind: 'partition', groups: [['PMX1'], ['PMX2', 'zeuge']] }, 8_000]]);
    const { world } = simulation;
    const copy = run(3, JSON.parse(JSON.stringify(world)));
    expect(copy.world).toEqual(world);
    for (const each of [simulation, copy]) play(each, [[{ kind: 'heal' }, 60_000]]);
    expect(copy.world).toEqual(simulation.world);
  });
});

describe('the scenarios', () => {
  test.each(Object.entries(presets))('%s begin with everything up and at rest', (_, spec) => {
    const world = createWorld(spec, 1);
    expect(world.kernel.nowMs).toBe(0);
    expect(world.kernel.startEpochMs).toBe(spec.startEpochMs);
    expect(Object.values(world.os).map((os) => os.boot)).toEqual(spec.hosts.map(() => 'up'));
    expect(world.events.every((event) => event.atMs <= 0)).toBe(true);
  });

  test('give the same World for the same seed', () => {
    expect(createWorld(presets.trio, 5)).toEqual(createWorld(presets.trio, 5));
  });
});
