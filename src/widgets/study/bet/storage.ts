/** Saves the bet in the learner record or, in a slide deck, in the running talk. */
import { recordStore } from '../../ui/record/store.ts';
import { readWager, type Stored, type Wager, writeWager } from './model.ts';
import { talkBet } from './talk-bet.ts';

export const isInTalk = (): boolean => Boolean(globalThis.document?.querySelector('.deck'));

const storedText = (): string | null => (isInTalk() ? talkBet.peek() : recordStore.get('bet', 'bet')) ?? null;

export function storedWager(): Stored {
  return readWager(storedText());
}

/** The bet lasts only as long as the page if storage refuses it (`memory`) or holds a newer record (`locked`). */
export function storeWager(wager: Wager): 'placed' | 'memory' | 'locked' | 'talk' {
  if (isInTalk()) {
    talkBet.value = writeWager(wager);
    return 'talk';
  }
  if (recordStore.set('bet', 'bet', writeWager(wager))) return 'placed';
  return recordStore.problem === 'newer' ? 'locked' : 'memory';
}

export function forgetWager(): void {
  if (isInTalk()) talkBet.value = undefined;
  else recordStore.set('bet', 'bet', undefined);
}

/** Calls the listener when the bet is placed, changed or deleted. Returns a function that unsubscribes. */
export function onWagerChange(listener: () => void): () => void {
  let before = storedText();
  return (isInTalk() ? talkBet : recordStore).subscribe(() => {
    if (storedText() === before) return;
    before = storedText();
    listener();
  });
}
