/**
 * Shows progress marks on links: to lessons that were read or can be skipped, and to the guided first hour once it is
 * finished.
 */
import { FIRST_HOUR_ID, skippableLessons } from '../../course/record/progress.ts';
import { type LearnerRecord, readEntry } from '../../course/record/record.ts';

function mark(selector: string, isMarked: (lesson: string) => boolean): void {
  for (const link of document.querySelectorAll<HTMLElement>('[data-lesson]'))
    link.querySelector(selector)?.toggleAttribute('hidden', !isMarked(link.dataset.lesson ?? ''));
}

export function drawProgress(record: LearnerRecord): void {
  const isDone = (id: string): boolean =>
    readEntry(record, id === FIRST_HOUR_ID ? 'labs' : 'lessons', id) !== undefined;
  const skipped = skippableLessons(record);
  mark('.read-mark', isDone);
  mark('.skip-mark', (lesson) => skipped.includes(lesson) && !isDone(lesson));
}
