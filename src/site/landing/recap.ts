/** The landing page's texts for a returning learner: where they stopped, and today's practice. */
import de from '#content/i18n/recap.de.json' with { type: 'json' };
import en from '#content/i18n/recap.en.json' with { type: 'json' };
import { BUILD_A_CLUSTER_ID } from '#course/progress/progress.ts';
import { readEntry, type SavedProgress, writtenAt } from '#course/progress/saved-progress.ts';
import type { Lang } from '#i18n/language.ts';
import { textsFor } from '#i18n/texts.ts';

export interface LessonSummary {
  readonly id: string;
  readonly title: string;
  readonly summary: string;
}

/**
 * A finished lab counts its lesson too, so only opened lessons qualify. Of the openings, an LMS keeps only the last
 * one, as the `place`.
 */
function lastFinishedLesson(
  record: SavedProgress,
  lessons: readonly LessonSummary[],
): LessonSummary | undefined {
  return lessons
    .filter(({ id }) => readEntry(record, 'lessons', id))
    .filter(
      ({ id }) =>
        readEntry(record, 'visits', id) !== undefined || readEntry(record, 'place', 'lesson') === id,
    )
    .toSorted((a, b) => writtenAt(record, 'lessons', a.id) - writtenAt(record, 'lessons', b.id))
    .at(-1);
}

/** Recalls what was finished last: a lesson or "Build a cluster". It is empty if nothing is finished. */
export function recapText(lang: Lang, record: SavedProgress, lessons: readonly LessonSummary[]): string {
  const text = textsFor(lang, { de, en });
  const lesson = lastFinishedLesson(record, lessons);
  const isBuildAClusterLast =
    readEntry(record, 'labs', BUILD_A_CLUSTER_ID) !== undefined &&
    (!lesson || writtenAt(record, 'labs', BUILD_A_CLUSTER_ID) > writtenAt(record, 'lessons', lesson.id));
  if (isBuildAClusterLast) return text('buildACluster');
  return lesson ? text('lesson', { title: lesson.title, summary: lesson.summary }) : '';
}

export const practiceLabel = (lang: Lang, isDone: boolean): string =>
  textsFor(lang, { de, en })(isDone ? 'practised' : 'practice');
