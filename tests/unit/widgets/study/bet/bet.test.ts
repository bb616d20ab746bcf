import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type Bet,
  completeBet,
  emptyBetDraft,
  readBet,
  withGuess,
  writeBet,
} from '#widgets/study/bet/model.ts';
import { guessFeedback } from '#widgets/study/bet/PlacedBet.tsx';

const duration = fc.record({
  value: fc.double({ min: 0, max: 1_000, noNaN: true }),
  unit: fc.constantFrom('s' as const, 'min' as const, 'h' as const),
});
const guess = fc.record({ downtime: duration, lostData: duration });
const anyBet: fc.Arbitrary<Bet> = fc.oneof(
  fc.record({ 'single-node': guess, 'dual-node': guess, ceph: guess }),
  fc.record({ 'dual-node': guess }),
);

describe('the bet form', () => {
  it('is complete with the sixth guess, and not before', () => {
    const seconds = { value: 5, unit: 's' } as const;
    let form = emptyBetDraft;
    for (const architecture of ['single-node', 'dual-node', 'ceph'] as const)
      for (const kind of ['downtime', 'lostData'] as const) {
        expect(completeBet(form)).toBeUndefined();
        form = withGuess(form, architecture, kind, seconds);
      }
    expect(completeBet(form)?.ceph).toEqual({ downtime: seconds, lostData: seconds });
    expect(completeBet(withGuess(form, 'ceph', 'lostData', undefined))).toBeUndefined();
  });

  it('needs only two guesses for a bet on the dual node alone', () => {
    const seconds = { value: 5, unit: 's' } as const;
    const half = withGuess(emptyBetDraft, 'dual-node', 'downtime', seconds);
    expect(completeBet(half, ['dual-node'])).toBeUndefined();
    expect(completeBet(withGuess(half, 'dual-node', 'lostData', seconds), ['dual-node'])).toEqual({
      'dual-node': { downtime: seconds, lostData: seconds },
    });
  });
});

describe('bet storage', () => {
  it('round-trips any bet', async () => {
    await fc.assert(
      fc.property(anyBet, (wager) => {
        expect(readBet(writeBet(wager))).toEqual({ kind: 'placed', wager });
      }),
    );
  });

  it('distinguishes missing, damaged and newer data', () => {
    expect(readBet(null)).toEqual({ kind: 'none' });
    expect(readBet('')).toEqual({ kind: 'damaged' });
    expect(readBet('{"version":1}')).toEqual({ kind: 'damaged' });
    expect(readBet('v1|single-node:5s,0s|dual-node:5s,0s')).toEqual({ kind: 'damaged' });
    expect(readBet('v1|single-node:5s,0s|dual-node:5s,0s|ceph:5s,-1s')).toEqual({ kind: 'damaged' });
    expect(readBet('v1|ceph:5s,0s')).toEqual({ kind: 'damaged' });
    expect(readBet('v2|anything')).toEqual({ kind: 'newer' });
  });

  it('reads any text without throwing', async () => {
    await fc.assert(
      fc.property(fc.string(), (text) => {
        expect(['damaged', 'newer', 'placed']).toContain(readBet(`v1|${text}`).kind);
      }),
    );
  });
});

it.each([
  [{ value: 5, unit: 's' }, /3.min.37.s longer than your bet/],
  [{ value: 5, unit: 'min' }, /78.s shorter than your bet/],
  [{ value: 3.7, unit: 'min' }, /exactly right/],
] as const)('the verdict says how far a bet of %o is from the measured downtime', (bet, verdict) => {
  expect(guessFeedback('en', 'downtime', bet, 222)).toMatch(verdict);
});
