import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  completeWager,
  emptySlip,
  readWager,
  type Wager,
  withGuess,
  writeWager,
} from '../../../../../src/widgets/study/bet/model.ts';
import { verdictOf } from '../../../../../src/widgets/study/bet/verdict.ts';

const duration = fc.record({
  value: fc.double({ min: 0, max: 1_000, noNaN: true }),
  unit: fc.constantFrom('s' as const, 'min' as const, 'h' as const),
});
const guess = fc.record({ downtime: duration, lostData: duration });
const wagers: fc.Arbitrary<Wager> = fc.oneof(
  fc.record({ 'single-node': guess, 'dual-node': guess, ceph: guess }),
  fc.record({ 'dual-node': guess }),
);

describe('the bet form', () => {
  it('is complete with the sixth guess, and not before', () => {
    const seconds = { value: 5, unit: 's' } as const;
    let slip = emptySlip;
    for (const place of ['single-node', 'dual-node', 'ceph'] as const)
      for (const kind of ['downtime', 'lostData'] as const) {
        expect(completeWager(slip)).toBeUndefined();
        slip = withGuess(slip, place, kind, seconds);
      }
    expect(completeWager(slip)?.ceph).toEqual({ downtime: seconds, lostData: seconds });
    expect(completeWager(withGuess(slip, 'ceph', 'lostData', undefined))).toBeUndefined();
  });

  it('needs only two guesses for a bet on the dual node alone', () => {
    const seconds = { value: 5, unit: 's' } as const;
    const half = withGuess(emptySlip, 'dual-node', 'downtime', seconds);
    expect(completeWager(half, ['dual-node'])).toBeUndefined();
    expect(completeWager(withGuess(half, 'dual-node', 'lostData', seconds), ['dual-node'])).toEqual({
      'dual-node': { downtime: seconds, lostData: seconds },
    });
  });
});

describe('bet storage', () => {
  it('round-trips any bet', () => {
    fc.assert(
      fc.property(wagers, (wager) => {
        expect(readWager(writeWager(wager))).toEqual({ kind: 'placed', wager });
      }),
    );
  });

  it('distinguishes missing, damaged and newer data', () => {
    expect(readWager(null)).toEqual({ kind: 'none' });
    expect(readWager('')).toEqual({ kind: 'damaged' });
    expect(readWager('{"version":1}')).toEqual({ kind: 'damaged' });
    expect(readWager('v1|single-node:5s,0s|dual-node:5s,0s')).toEqual({ kind: 'damaged' });
    expect(readWager('v1|single-node:5s,0s|dual-node:5s,0s|ceph:5s,-1s')).toEqual({ kind: 'damaged' });
    expect(readWager('v1|ceph:5s,0s')).toEqual({ kind: 'damaged' });
    expect(readWager('v2|anything')).toEqual({ kind: 'newer' });
  });

  it('reads any text without throwing', () => {
    fc.assert(
      fc.property(fc.string(), (text) => {
        expect(['damaged', 'newer', 'placed']).toContain(readWager(`v1|${text}`).kind);
      }),
    );
  });
});

it.each([
  [{ value: 5, unit: 's' }, /3.min.37.s longer than your bet/],
  [{ value: 5, unit: 'min' }, /78.s shorter than your bet/],
  [{ value: 3.7, unit: 'min' }, /exactly right/],
] as const)('the verdict says how far a bet of %o is from the measured downtime', (bet, verdict) => {
  expect(verdictOf('en', 'downtime', bet, 222)).toMatch(verdict);
});
