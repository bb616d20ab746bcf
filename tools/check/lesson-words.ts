/** Checks that each lesson exists in both languages, at about the same length. */
import { lengthProblems, lengthTable, lessonLengths } from '../content/lesson-words.ts';
import type { CheckResult } from './sizes.ts';

/** Returns the table of lengths, and an error line for each lesson whose languages differ too much. */
export function checkLessonWords(): CheckResult {
  const lengths = lessonLengths();
  const problems = lengths.flatMap(lengthProblems);
  return { ok: problems.length === 0, lines: [...lengthTable(lengths), ...problems] };
}
