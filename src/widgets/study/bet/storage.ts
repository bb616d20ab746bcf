/** Stores the bet, the learner's guess of the downtime and data loss after a power cut, in the saved progress. */
import { progressStore } from '../../ui/progress/store.ts';
import { type Bet, readBet, type StoredBet, writeBet } from './model.ts';

const storedText = (): string | null => progressStore.get('bet', 'bet') ?? null;

export function storedBet(): StoredBet {
  return readBet(storedText());
}

/**
 * Saves the bet in the saved progress (`placed`). It lasts only as long as the page if storage rejects it (`memory`)
 * or holds a record from a newer version (`locked`).
 */
export function storeBet(bet: Bet): 'placed' | 'memory' | 'locked' {
  if (progressStore.set('bet', 'bet', writeBet(bet))) return 'placed';
  return progressStore.problem === 'newer' ? 'locked' : 'memory';
}

export function deleteBet(): void {
  progressStore.set('bet', 'bet', undefined);
}

/** Calls the listener when the bet is placed, changed or deleted. Returns a function that unsubscribes. */
export function onBetChange(listener: () => void): () => void {
  let before = storedText();
  return progressStore.subscribe(() => {
    if (storedText() === before) return;
    before = storedText();
    listener();
  });
}
