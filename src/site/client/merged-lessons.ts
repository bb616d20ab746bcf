/** Applies the course's merged lessons to the saved progress: now, and after an import or a write by another tab. */
import { withSuccessors } from '#course/progress/merged-lessons.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { successorsOfPage } from '#widgets/ui/progress/successors.ts';

export function followMergedLessons(): void {
  const successors = successorsOfPage();
  const carryOver = (): void => {
    // If storage is full, every update notifies the listeners again, even one that changes nothing.
    if (withSuccessors(progressStore.record, successors) !== progressStore.record)
      progressStore.update((record) => withSuccessors(record, successors));
  };
  carryOver();
  progressStore.subscribe(carryOver);
}
