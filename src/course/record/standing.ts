/** A learner's overall progress: the share of lessons read, and the best exam result. */
import { type LearnerRecord, readSection } from './record.ts';
import type { ExamResult } from './sections.ts';

/** The share of these lessons that were read, from 0 to 1. */
export function completion(record: LearnerRecord, lessonIds: readonly string[]): number {
  const read = readSection(record, 'lessons');
  return lessonIds.filter((id) => read.has(id)).length / Math.max(1, lessonIds.length);
}

/** The best finished exam with its id: a passed one if there is any. */
export function bestExam(record: LearnerRecord): (ExamResult & { readonly id: string }) | undefined {
  return [...readSection(record, 'grades')]
    .map(([id, result]) => ({ ...result, id }))
    .toSorted((a, b) => Number(b.isPassed) - Number(a.isPassed) || b.percent - a.percent)[0];
}
