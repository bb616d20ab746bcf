/** Carries what a learner did in a merged or split lesson over to its successor. `docs/code/formats.md` describes the rules. */
import type { ModuleLesson } from './added-lessons.ts';
import { readEntry, readSection, type SavedProgress, withEntry, writtenAt } from './saved-progress.ts';

/** The name of the `<meta>` element in which each page lists the `Successors` as JSON. */
export const SUCCESSORS_META = 'quorate-successors';

/**
 * By the id of each merged lesson, its successor's id. By `page:<slug>`, the same for their pages. By `split:<id>`, the
 * lesson that this one was split from.
 */
export type Successors = Readonly<Record<string, string>>;

export const SPLIT_PREFIX = 'split:';

/** Reading `origin` since the split makes `part` required. So whoever has read it without that has read both. */
function withSplitLesson(record: SavedProgress, part: string, origin: string): SavedProgress {
  const isKnown = (id: string) => readEntry(record, 'lessons', id) || writtenAt(record, 'lessons', id) > 0;
  if (!isKnown(origin) || isKnown(part) || readEntry(record, 'required', part)) return record;
  // If the mark was removed before the split, setting it again must not count for both.
  return withEntry(record, readEntry(record, 'lessons', origin) ? 'lessons' : 'required', part, true, 0);
}

/**
 * Returns the same record if there is nothing to carry over. The old entries stay, and the new ones get the earliest
 * possible time, so that they never count as the learner's latest work.
 */
export function withSuccessors(record: SavedProgress, successors: Successors): SavedProgress {
  let next = record;
  for (const [merged, successor] of Object.entries(successors)) {
    if (merged.startsWith(SPLIT_PREFIX)) {
      next = withSplitLesson(next, merged.slice(SPLIT_PREFIX.length), successor);
      continue;
    }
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

/** Counts the merged lessons that the learner read in addition to their successors, less those that a split gave them. */
export function mergedLessonsRead(
  record: SavedProgress,
  lessons: readonly (ModuleLesson & { readonly replaces?: readonly string[] | undefined })[],
): number {
  const isInherited = (successor: string, merged: string): boolean =>
    !writtenAt(record, 'lessons', successor) && writtenAt(record, 'lessons', merged) > 0;
  const isRead = (id = '') => readEntry(record, 'lessons', id);
  const read = lessons.flatMap(({ id, replaces = [] }) =>
    replaces.filter((merged) => isRead(merged) && !isInherited(id, merged)),
  );
  const given = lessons.filter(
    ({ id, splitFrom }) => isRead(splitFrom) && isRead(id) && !readEntry(record, 'required', id),
  );
  return Math.max(0, read.length - given.length);
}
