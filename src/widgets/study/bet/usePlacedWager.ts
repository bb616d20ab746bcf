/** The bet that was placed before, for widgets that measure what it was about. */
import { useEffect, useState } from 'preact/hooks';
import type { Wager } from './model.ts';
import { onWagerChange, storedWager } from './storage.ts';

/** Undefined where none was placed, and until the browser's memory has been read. */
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
