/** Any moment of a run can be restored, by copying or rewinding, whatever runs in the foreground. */
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { shellDefinition } from '#shell/simulation.ts';
import type { ShellWorld } from '#shell/types.ts';
import { type Journal, Simulation, type SimulationDefinition } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { testSeed } from '../../seed.ts';
import { runUninterrupted, runWithCopies } from './copied-world.ts';
import { logins, randomInput } from './foreground-lines.ts';

const COPY_INTERVAL_MS = 2_700;
const SEED = testSeed(20261127);
const STEPS = { minLength: 20, maxLength: 40 };

let definition: SimulationDefinition<ShellWorld>;
beforeAll(() => {
  definition = shellDefinition('pair-qdevice', 5);
});

function played(inputs: readonly Input[]): Simulation<ShellWorld> {
  const simulation = new Simulation(definition);
  for (const input of [...logins, ...inputs]) simulation.apply(input);
  return simulation;
}

/** Replays a journal in a new simulation that has never been rewound. */
function freshReplay({ entries, endMs }: Journal): Simulation<ShellWorld> {
  const simulation = new Simulation(definition);
  for (const { atMs, input } of entries) {
    simulation.apply({ kind: 'advance', ms: atMs - simulation.nowMs });
    simulation.apply(input);
  }
  simulation.apply({ kind: 'advance', ms: endMs - simulation.nowMs });
  return simulation;
}

describe('a random run with foreground programs', () => {
  it('continues identically in a copy of the World taken at any moment', async () => {
    let copies = 0;
    let chances = 0;
    await fc.assert(
      fc.property(fc.array(randomInput, STEPS), (inputs) => {
        const copied = runWithCopies(definition, [...logins, ...inputs], COPY_INTERVAL_MS);
        const expected = runUninterrupted(definition, [...logins, ...inputs]);
        expect(JSON.stringify(copied.world)).toBe(JSON.stringify(expected));
        copies += copied.copies;
        chances += copied.chances;
      }),
      { numRuns: 50, seed: SEED },
    );
    expect(copies / chances).toBeGreaterThan(0.5);
  });

  it('equals a fresh replay byte for byte after a rewind to any position or time, and continues identically', async () => {
    await fc.assert(
      fc.property(fc.array(randomInput, STEPS), fc.nat(40), fc.nat(1_000), (inputs, position, perMille) => {
        const simulation = played(inputs);
        const { entries, endMs } = simulation.journal;
        const kept = entries.slice(0, Math.min(position, entries.length));
        simulation.rewindToPosition(kept.length);
        const there = freshReplay({ entries: kept, endMs: kept.at(-1)?.atMs ?? 0 });
        expect(JSON.stringify(simulation.world)).toBe(JSON.stringify(there.world));

        const atMs = Math.round((endMs * perMille) / 1_000);
        simulation.rewindToTime(atMs);
        const then = freshReplay({ entries: entries.filter((entry) => entry.atMs <= atMs), endMs: atMs });
        expect(JSON.stringify(simulation.world)).toBe(JSON.stringify(then.world));

        const fork = simulation.fork();
        for (const run of [simulation, then, fork]) {
          run.apply({ kind: 'shell.key', session: 'PMX1', key: 'ctrl-c' });
          run.apply({ kind: 'advance', ms: 3_000 });
        }
        expect(JSON.stringify(simulation.world)).toBe(JSON.stringify(then.world));
        expect(JSON.stringify(fork.world)).toBe(JSON.stringify(then.world));
      }),
      { numRuns: 50, seed: SEED },
    );
  });
});
