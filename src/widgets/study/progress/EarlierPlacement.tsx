/**
 * Shows the scores of a placement test taken in version 0.3.0 of the course. That test rated groups of lessons, so
 * its skipped lessons still follow those groups.
 */
import { placementScore } from '../../../course/advice/placement.ts';
import { readEntry, type SavedProgress } from '../../../course/progress/saved-progress.ts';
import { idOfKey } from '../../../course/quiz/key.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { progressTexts } from './texts.ts';

/** The topics of that test, each with the ids of its questions. */
const TOPICS = [
  ['cluster', 'M1-Q1 M1-Q2 M1-Q5 M1-Q19 M1-Q20 M8-Q2 M8-Q3'],
  ['quorum', 'M1-Q11 M1-Q16 M1-Q17 M7-Q2 M7-Q12 M7-Q21'],
  ['availability', 'M0-Q4 M0-Q9 M0-Q12 M2-Q8 M2-Q19 M2-Q20 M3-Q2 M3-Q8 M3-Q12 M3-Q15'],
  ['integrity', 'M4-Q1 M4-Q10 M4-Q13 M4-Q14 M5-Q1 M5-Q2 M5-Q16 M5-Q17'],
  ['pools', 'M5-Q10 M5-Q20 M6-Q6 M6-Q7 M6-Q11 M6-Q17 M6-Q19 M6-Q21'],
  ['replication', 'M5-Q6 M5-Q19 M7-Q9 M7-Q23 M8-Q13 M8-Q14'],
  ['ha', 'M7-Q4 M7-Q14 M7-Q15 M7-Q22 M8-Q8 M8-Q16'],
  ['ceph', 'M10-Q2 M10-Q4 M10-Q7 M10-Q9 M10-Q13 M10-Q15 M10-Q16'],
] as const;

export function EarlierPlacement({ record }: { readonly record: SavedProgress }) {
  const text = progressTexts(useLang());
  const result = readEntry(record, 'placement', 'result');
  // Only results from version 0.3.0 lack a `round`.
  if (!result || result.round) return null;
  const scores = TOPICS.flatMap(([topic, questions]) => {
    const score = placementScore(questions.split(' '), result, idOfKey);
    return score.total > 0 ? text('earlierScore', { ...score, topic: text(`earlierTopic.${topic}`) }) : [];
  });
  return scores.length > 0 ? (
    <p class="progress-note">{text('earlierPlacement', { scores: scores.join('; ') })}</p>
  ) : null;
}
