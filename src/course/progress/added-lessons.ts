/**
 * Lessons that were added to a module after its release. They must not undo what a learner had already finished.
 *
 * Times cannot tell who finished earlier, because an LMS stores none and every site upgrades on another day. Instead,
 * reading an older lesson for the first time records that the module's added lessons are required.
 */
import { readEntry, type SavedProgress, withEntry, writtenAt } from './saved-progress.ts';

export interface ModuleLesson {
  readonly id: string;
  readonly added?: boolean | undefined;
  /** The lesson that this added one was a part of. Only reading that lesson makes it required. */
  readonly splitFrom?: string | undefined;
}

/** The added lessons that become required when a learner reads the lesson `id` of this module. */
export function requiredWith(lessons: readonly ModuleLesson[], id: string): readonly string[] {
  const isOlder = !lessons.some((lesson) => lesson.id === id && lesson.added);
  return lessons
    .filter(({ added, splitFrom }) => (splitFrom ? splitFrom === id : added && isOlder))
    .map((lesson) => lesson.id);
}

/** Marks a lesson as read. `required` is the result of `requiredWith`. */
export function withLessonRead(
  record: SavedProgress,
  id: string,
  required: readonly string[],
  nowMs: number,
): SavedProgress {
  // A removed mark keeps its time, so marking a lesson again does not count as the first reading.
  const isKnown = readEntry(record, 'lessons', id) || writtenAt(record, 'lessons', id) > 0;
  return (isKnown ? [] : required).reduce(
    (next, lesson) => withEntry(next, 'required', lesson, true, nowMs),
    withEntry(record, 'lessons', id, true, nowMs),
  );
}

/** The unread lessons of a module that the learner does not need, having read the module before they were added. */
export function waivedLessons(record: SavedProgress, lessons: readonly ModuleLesson[]): readonly string[] {
  const unread = lessons.filter(({ id }) => !readEntry(record, 'lessons', id));
  return unread.every(({ id, added }) => added && !readEntry(record, 'required', id))
    ? unread.map(({ id }) => id)
    : [];
}
