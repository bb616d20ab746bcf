/** The bet in the learner record. */
import { recordStore } from '../../ui/record/store.ts';
import { readWager, type Stored, type Wager, writeWager } from './model.ts';

const storedText = () => recordStore.get('bet', 'bet') ?? null;

export function storedWager(): Stored {
  return readWager(storedText());
}

/** The bet lasts only as long as the page if storage refuses it (`memory`) or holds a newer record (`locked`). */
export function storeWager(wager: Wager): 'placed' | 'memory' | 'locked' {
  if (recordStore.set('bet', 'bet', writeWager(wager))) return 'placed';
  return recordStore.problem === 'newer' ? 'locked' : 'memory';
}

export function forgetWager(): void {
  recordStore.set('bet', 'bet', undefined);
}

/** Calls back when the bet was placed, changed or deleted. Returns a function that stops it. */
export function onWagerChange(listener: () => void): () => void {
  let before = storedText();
  return recordStore.subscribe(() => {
    if (storedText() === before) return;
    before = storedText();
    listener();
  });
}
