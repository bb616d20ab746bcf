/** A learner's overall progress: whether the lessons are read, and the best exam result. */
import { type ModuleLesson, waivedLessons } from './added-lessons.ts';
import { readEntry, readSection, type SavedProgress } from './saved-progress.ts';
import type { ExamResult } from './sections.ts';

/** Whether the learner has read every lesson that they need. `modules` lists the lessons of each module. */
export function hasReadAll(record: SavedProgress, modules: readonly (readonly ModuleLesson[])[]): boolean {
  return modules.every((lessons) => {
    const waived = waivedLessons(record, lessons);
    return lessons.every(({ id }) => readEntry(record, 'lessons', id) || waived.includes(id));
  });
}

/** The best finished exam with its id: a passed one if there is any. */
export function bestExam(record: SavedProgress): (ExamResult & { readonly id: string }) | undefined {
  return [...readSection(record, 'grades')]
    .map(([id, result]) => ({ ...result, id }))
    .toSorted((a, b) => Number(b.isPassed) - Number(a.isPassed) || b.percent - a.percent)[0];
}
