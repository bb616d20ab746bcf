/**
 * Checks the word count per lesson and language: no lesson may be too short, too long, or written in one language
 * only.
 */
import { lengthProblems, lengthTable, lessonLengths } from '../content/lesson-words.ts';
import type { CheckResult } from './sizes.ts';

/** Returns the table of lengths, and an error line for each lesson outside the limits. */
export function checkLessonWords(): CheckResult {
  const lengths = lessonLengths();
  const problems = lengths.flatMap(lengthProblems);
  return { ok: problems.length === 0, lines: [...lengthTable(lengths), ...problems] };
}
