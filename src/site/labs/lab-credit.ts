/** Finishing a lab counts its lesson as done, so that the way on from the lab leads to the next lesson. */
import { withLessonRead } from '../../course/progress/added-lessons.ts';
import { recordStore } from '../../widgets/ui/progress/store.ts';

export interface LessonOfLab {
  readonly lab: string;
  readonly lesson: string;
  /** The result of `requiredWith` for the lesson. */
  readonly required: readonly string[];
}

/** A lab that was finished before counts nothing now, because the learner may have marked the lesson as unread since. */
export function countLessonWhenFinished({ lab, lesson, required }: LessonOfLab): void {
  let isFinished = recordStore.get('labs', lab) !== undefined;
  recordStore.subscribe(() => {
    if (isFinished || !recordStore.get('labs', lab)) return;
    isFinished = true;
    if (!recordStore.get('lessons', lesson))
      recordStore.update((record) => withLessonRead(record, lesson, required, Date.now()));
  });
}
