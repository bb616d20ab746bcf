/** Stores the answer to a question in a lesson. Every lesson loads this file. */
import type { Answer } from '../../../course/quiz/grade.ts';
import { idOfKey } from '../../../course/quiz/key.ts';
import { recordStore } from '../../ui/progress/store.ts';

/** The learner may try again, so the entry also says whether an earlier answer was wrong. */
export function saveCheckAnswer(key: string, answer: Answer, isRight: boolean): void {
  const id = idOfKey(key);
  const before = recordStore.get('answers', id);
  const missed = before && (before.wasMissed || !before.isRight) ? { wasMissed: true } : {};
  recordStore.set('answers', id, { isRight, key, answer, ...missed });
}
