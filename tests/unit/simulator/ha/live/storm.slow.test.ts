/** Plays a few storms: random sequences of faults and commands. `npm run storm` plays any number. */
import { describe, expect, it } from 'vitest';
import { makeStorm, playStorm } from '#tools/storm/storm.ts';
import { testSeeds } from '../../../../seed.ts';

/** Three independent histories for each of the 24 clusters. */
const STORMS = 72;
const FAULTS_MIN = 15;

describe('one-hour storms', () => {
  it('have at least fifteen faults each, break no invariant, and can be repaired', () => {
    const bad = testSeeds(STORMS, 1).flatMap((seed) => {
      const { violation, kinds } = playStorm(makeStorm(seed));
      const faults = Object.values(kinds).reduce((sum, times) => sum + times, 0);
      return violation === undefined && faults >= FAULTS_MIN ? [] : [{ seed, faults, ...violation }];
    });
    expect(bad).toEqual([]);
  });

  it('are the same for the same seed, whatever was played on that cluster before', () => {
    const first = playStorm(makeStorm(14));
    playStorm(makeStorm(14 + 24));
    expect(playStorm(makeStorm(14))).toEqual(first);
  });

  it('report a guest that does not run after the repairs', () => {
    const action = {
      kind: 'command',
      name: 'break',
      host: 'PMX1',
      line: 'pvesm remove vmdata; ha-manager crm-command stop vm:100 0',
    } as const;
    const { violation } = playStorm({ seed: 1, steps: [{ atMs: 0, action }] });
    expect(violation?.what).toMatch(/^after the repairs: vm:100 .* runs on no node$/);
  });
});
