/** Carries what a learner did in a merged lesson over to its successor. `docs/code/formats.md` describes the rules. */
import { type LearnerRecord, readEntry, readSection, withEntry, writtenAt } from './record.ts';

/** The name of the `<meta>` element in which each page lists the `Successors` as JSON. */
export const SUCCESSORS_META = 'quorate-successors';

/** By the id of each merged lesson, its successor's id. By `page:<slug>`, the same for their pages. */
export type Successors = Readonly<Record<string, string>>;

/**
 * Returns the same record if there is nothing to carry over. The old entries stay, and the new ones get the earliest
 * possible time, so that they never count as the learner's latest work.
 */
export function withSuccessors(record: LearnerRecord, successors: Successors): LearnerRecord {
  let next = record;
  for (const [merged, successor] of Object.entries(successors)) {
    for (const section of ['lessons', 'visits', 'runs'] as const)
      for (const [id, value] of readSection(next, section)) {
        // A widget's work has the id `page:<slug> <widget>`.
        if (id.split(' ')[0] !== merged) continue;
        const target = id.replace(merged, successor);
        // A removed entry keeps its time, so what the learner removes does not come back.
        if (!readEntry(next, section, target) && !writtenAt(next, section, target))
          next = withEntry(next, section, target, value, 0);
      }
    if (readEntry(next, 'place', 'lesson') === merged)
      next = withEntry(next, 'place', 'lesson', successor, 0);
  }
  return next;
}

/** Counts the merged lessons that the learner read in addition to their successors. */
export function mergedLessonsRead(
  record: LearnerRecord,
  lessons: readonly { readonly id: string; readonly replaces?: readonly string[] | undefined }[],
): number {
  const isInherited = (successor: string, merged: string): boolean =>
    !writtenAt(record, 'lessons', successor) && writtenAt(record, 'lessons', merged) > 0;
  return lessons.flatMap(({ id, replaces = [] }) =>
    replaces.filter((merged) => readEntry(record, 'lessons', merged) && !isInherited(id, merged)),
  ).length;
}
