/** The progress page's results: totals so far, the best score of each quiz, and the lessons to repeat. */
import { evidenceOf } from '#course/advice/evidence.ts';
import { lessonsToRepeat, moduleLevel } from '#course/advice/levels.ts';
import { placementScore } from '#course/advice/placement.ts';
import { savedAssignmentIds } from '#course/assignment/saved-ids.ts';
import { isQuizPassed } from '#course/progress/progress.ts';
import { readEntry, type SavedProgress } from '#course/progress/saved-progress.ts';
import { idOfKey } from '#course/quiz/key.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import type { TitledCourse } from './outline.ts';
import './progress.css';
import { Totals } from './Totals.tsx';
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

/**
 * Shows the scores of a placement test taken in version 0.3.0 of the course. That test rated groups of lessons, so
 * its skipped lessons still follow those groups.
 */
function EarlierPlacement({ record }: { readonly record: SavedProgress }) {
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

function Progress({ course }: { readonly course: TitledCourse }) {
  const lang = useLang();
  const text = progressTexts(lang);
  const { record } = useProgress();
  const { steps, parts, shortCourseQuiz } = course.path;
  const evidence = evidenceOf(record, course);
  const gaps = course.modules.flatMap((module) => lessonsToRepeat(record, moduleLevel(module, evidence)));
  const quizzes = [shortCourseQuiz, ...parts.map(({ quiz }) => quiz), ...steps].flatMap((step) => {
    const score = readEntry(record, 'scores', step.id);
    const verdict = text(isQuizPassed(score) ? 'passed' : 'failed');
    return score ? [{ ...step, note: `${text('score', { ...score })}, ${verdict}` }] : [];
  });
  const openedLast = steps.find(({ id }) => id === readEntry(record, 'place', 'lesson'));
  const lists = [
    ['quizzes', quizzes],
    ['repeat', steps.filter(({ id }) => gaps.includes(id)).map((step) => ({ ...step, note: '' }))],
  ] as const;
  return (
    <div class="progress not-content" data-pagefind-ignore>
      {savedAssignmentIds(record).length > 0 ? (
        <p>
          <LinkButton href={pagePath(lang, 'assignment')}>{text('assignments')}</LinkButton>
        </p>
      ) : null}
      <Totals course={course} record={record} />
      {lists
        .filter(([, items]) => items.length > 0)
        .map(([name, items]) => (
          <section key={name} data-list={name}>
            <h2>{text(name)}</h2>
            <p class="progress-note">{text(`${name}.rule`)}</p>
            <ul>
              {items.map(({ id, slug, label, note }) => (
                <li key={id} data-step={id}>
                  <a href={pagePath(lang, slug)}>{label}</a> <span class="progress-note">{note}</span>
                </li>
              ))}
            </ul>
          </section>
        ))}
      {openedLast && (
        <p data-opened-last>
          {text('openedLast')} <a href={pagePath(lang, openedLast.slug)}>{openedLast.label}</a>
        </p>
      )}
      <EarlierPlacement record={record} />
    </div>
  );
}

export default withErrorBoundary(Progress);
