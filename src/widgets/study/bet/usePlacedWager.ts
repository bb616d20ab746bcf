/** Reads the learner's placed bet, for widgets that compare it with a measurement. */
import { useEffect, useState } from 'preact/hooks';
import type { Wager } from './model.ts';
import { onWagerChange, storedWager } from './storage.ts';

/** Undefined if no bet was placed, and until browser storage has been read. */
export function usePlacedWager(): Wager | undefined {
  const [wager, setWager] = useState<Wager | undefined>(undefined);
  useEffect(() => {
    const read = () => {
      const stored = storedWager();
      setWager(stored.kind === 'placed' ? stored.wager : undefined);
    };
    read();
    return onWagerChange(read);
  }, []);
  return wager;
}
