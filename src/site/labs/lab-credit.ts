/** Finishing a lab counts its lesson as done, so that the way on from the lab leads to the next lesson. */
import { withLessonRead } from '#course/progress/added-lessons.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';

export interface LessonOfLab {
  readonly lab: string;
  readonly lesson: string;
  /** The result of `requiredWith` for the lesson. */
  readonly required: readonly string[];
}

/** A lab that was finished before counts nothing now, because the learner may have marked the lesson as unread since. */
export function countLessonWhenFinished({ lab, lesson, required }: LessonOfLab): void {
  let isFinished = progressStore.get('labs', lab) !== undefined;
  progressStore.subscribe(() => {
    if (isFinished || !progressStore.get('labs', lab)) return;
    isFinished = true;
    if (!progressStore.get('lessons', lesson))
      progressStore.update((record) => withLessonRead(record, lesson, required, Date.now()));
  });
}
