/** Applies the course's merged lessons to the learner record: now, and after an import or a write by another tab. */
import { withSuccessors } from '../../course/progress/merged-lessons.ts';
import { recordStore } from '../../widgets/ui/progress/store.ts';
import { successorsOfPage } from '../../widgets/ui/progress/successors.ts';

export function followMergedLessons(): void {
  const successors = successorsOfPage();
  const carryOver = (): void => {
    // If storage is full, every update notifies the listeners again, even one that changes nothing.
    if (withSuccessors(recordStore.record, successors) !== recordStore.record)
      recordStore.update((record) => withSuccessors(record, successors));
  };
  carryOver();
  recordStore.subscribe(carryOver);
}
