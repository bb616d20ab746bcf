/**
 * Reads the learner's bet on the downtime and data loss after a power cut, for widgets that compare it with a
 * measurement.
 */
import { useEffect, useState } from 'preact/hooks';
import type { Bet } from './model.ts';
import { onBetChange, storedBet } from './storage.ts';

/** Returns the placed bet; undefined if there is none, and until browser storage has been read. */
export function usePlacedBet(): Bet | undefined {
  const [bet, setBet] = useState<Bet | undefined>(undefined);
  useEffect(() => {
    // The presenter's own bet as a learner is not the audience's.
    if (document.querySelector('.deck')) return undefined;
    const read = () => {
      const stored = storedBet();
      setBet(stored.kind === 'placed' ? stored.wager : undefined);
    };
    read();
    return onBetChange(read);
  }, []);
  return bet;
}
