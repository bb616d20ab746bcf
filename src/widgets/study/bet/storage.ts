/**
 * Stores the bet, the learner's guess of the downtime and data loss after a power cut, in the learner record. In a
 * slide deck it is kept with the running talk instead.
 */
import { recordStore } from '../../ui/record/store.ts';
import { type Bet, readBet, type StoredBet, writeBet } from './model.ts';
import { talkBet } from './talk-bet.ts';

export const isInTalk = (): boolean => Boolean(globalThis.document?.querySelector('.deck'));

const storedText = (): string | null => (isInTalk() ? talkBet.peek() : recordStore.get('bet', 'bet')) ?? null;

export function storedBet(): StoredBet {
  return readBet(storedText());
}

/**
 * Saves the bet and returns where: in the learner record (`placed`) or the `talk`. It lasts only as long as the page
 * if storage rejects it (`memory`) or holds a record from a newer version (`locked`).
 */
export function storeBet(bet: Bet): 'placed' | 'memory' | 'locked' | 'talk' {
  if (isInTalk()) {
    talkBet.value = writeBet(bet);
    return 'talk';
  }
  if (recordStore.set('bet', 'bet', writeBet(bet))) return 'placed';
  return recordStore.problem === 'newer' ? 'locked' : 'memory';
}

export function deleteBet(): void {
  if (isInTalk()) talkBet.value = undefined;
  else recordStore.set('bet', 'bet', undefined);
}

/** Calls the listener when the bet is placed, changed or deleted. Returns a function that unsubscribes. */
export function onBetChange(listener: () => void): () => void {
  let before = storedText();
  return (isInTalk() ? talkBet : recordStore).subscribe(() => {
    if (storedText() === before) return;
    before = storedText();
    listener();
  });
}
