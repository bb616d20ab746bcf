/** Stores the bet, the learner's guess of the downtime and data loss after a power cut, in the learner record. */
import { recordStore } from '../../ui/progress/store.ts';
import { type Bet, readBet, type StoredBet, writeBet } from './model.ts';

const storedText = (): string | null => recordStore.get('bet', 'bet') ?? null;

export function storedBet(): StoredBet {
  return readBet(storedText());
}

/**
 * Saves the bet in the learner record (`placed`). It lasts only as long as the page if storage rejects it (`memory`)
 * or holds a record from a newer version (`locked`).
 */
export function storeBet(bet: Bet): 'placed' | 'memory' | 'locked' {
  if (recordStore.set('bet', 'bet', writeBet(bet))) return 'placed';
  return recordStore.problem === 'newer' ? 'locked' : 'memory';
}

export function deleteBet(): void {
  recordStore.set('bet', 'bet', undefined);
}

/** Calls the listener when the bet is placed, changed or deleted. Returns a function that unsubscribes. */
export function onBetChange(listener: () => void): () => void {
  let before = storedText();
  return recordStore.subscribe(() => {
    if (storedText() === before) return;
    before = storedText();
    listener();
  });
}
