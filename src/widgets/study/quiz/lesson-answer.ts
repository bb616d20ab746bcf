/** Stores the answer to a question in a lesson. Every lesson loads this file. */
import type { Answer } from '#course/quiz/grade.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { progressStore } from '../../ui/progress/store.ts';

/** The learner may try again, so the entry also says whether an earlier answer was wrong. */
export function saveLessonAnswer(key: string, answer: Answer, isRight: boolean): void {
  const id = idOfKey(key);
  const before = progressStore.get('answers', id);
  const missed = before && (before.wasMissed || !before.isRight) ? { wasMissed: true } : {};
  progressStore.set('answers', id, { isRight, key, answer, ...missed });
}
