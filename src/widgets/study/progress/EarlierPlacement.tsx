/**
 * Shows the scores of a placement test taken in version 0.3.0 of the course. That test rated groups of lessons, so
 * its skipped lessons still follow those groups.
 */
import { placementScore } from '../../../course/advice/placement.ts';
import { idOfKey } from '../../../course/quiz/key.ts';
import { type LearnerRecord, readEntry } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import type { TitledCourse } from './outline.ts';
import { progressTexts } from './texts.ts';

const GROUPS: readonly string[] = [
  '1.1, 1.2, 1.4, 8.1',
  '1.3, 7.3',
  '0.1, 0.2, 2.1, 2.2, 2.3, 2.4, 3.1, 3.2, 3.3',
  '4.1, 4.2, 4.3, 4.4, 5.1, 5.2',
  '5.4, 6.1, 6.2, 6.3, 6.4',
  '5.3, 7.2, 8.2',
  '7.1, 7.4, 8.3',
  '8.4, 10.1, 10.2, 10.3',
];

interface Props {
  readonly lang: Lang;
  readonly course: TitledCourse;
  readonly record: LearnerRecord;
}

export function EarlierPlacement({ lang, course, record }: Props) {
  const text = progressTexts(lang);
  const result = readEntry(record, 'placement', 'result');
  // Only results from version 0.3.0 lack a `round`.
  if (!result || result.round) return null;
  const scores = GROUPS.flatMap((lessons) => {
    const ids = lessons.split(', ').map((number) => `L${number}`);
    const score = placementScore(ids, result, (key) => course.lessonOf.question[idOfKey(key)]);
    return score.total > 0 ? text('earlierScore', { ...score, lessons }) : [];
  });
  return scores.length > 0 ? (
    <p class="progress-note">{text('earlierPlacement', { scores: scores.join('; ') })}</p>
  ) : null;
}
