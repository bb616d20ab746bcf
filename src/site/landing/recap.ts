/** The line under the landing page's primary button, which reminds a returning learner of where they stopped. */
import { lastFinishedLesson } from '../../course/record/core-progress.ts';
import { cardsDue, FIRST_HOUR_ID } from '../../course/record/progress.ts';
import { type LearnerRecord, readEntry, writtenAt } from '../../course/record/record.ts';
import type { Lang } from '../../i18n/language.ts';
import { landingTexts } from './texts.ts';

export interface LessonSummary {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
}

/** Names the lesson or first hour that was finished last, with its summary. It is empty if nothing is finished. */
export function recapText(lang: Lang, record: LearnerRecord, lessons: readonly LessonSummary[]): string {
  const text = landingTexts(lang);
  const lesson = lastFinishedLesson(record, lessons);
  const isFirstHourLast =
    readEntry(record, 'labs', FIRST_HOUR_ID) !== undefined &&
    (!lesson || writtenAt(record, 'labs', FIRST_HOUR_ID) > writtenAt(record, 'lessons', lesson.id));
  if (isFirstHourLast) return text('recap.firstHour');
  return lesson ? text('recap.lesson', { title: lesson.title, summary: lesson.summary }) : '';
}

/** Says how many flash cards are due. It is empty if there are none. */
export function dueCardsText(lang: Lang, record: LearnerRecord, nowMs: number): string {
  const count = cardsDue(record, nowMs);
  return count > 0 ? landingTexts(lang).plural('recap.cards', count) : '';
}
