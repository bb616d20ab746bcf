/**
 * Turns a wrongly answered question into a flash card. Lessons load this file, so it must not import the spaced
 * repetition scheduler.
 */
import { isPictureKey, missedCardId } from '#course/quiz/key.ts';
import { progressStore } from '../../ui/progress/store.ts';

/**
 * Adds a card for the question with this key. It is due at once and shows the variant that was missed. An existing
 * card keeps its history. A picture question gets no card, because its skill is reviewed with new cases.
 */
export function addMissedCard(key: string): void {
  if (isPictureKey(key)) return;
  const id = missedCardId(key);
  const card = { ...progressStore.get('cards', id), key, due: Date.now() };
  progressStore.set('cards', id, card);
}
