/** The progress page's results: totals so far, the best score of each quiz, and the lessons to repeat. */
import { evidenceOf } from '../../../course/advice/evidence.ts';
import { lessonsToRepeat, moduleLevel } from '../../../course/advice/levels.ts';
import { savedAssignmentIds } from '../../../course/assignment/saved-ids.ts';
import { isQuizPassed } from '../../../course/progress/progress.ts';
import { readEntry } from '../../../course/progress/saved-progress.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { EarlierPlacement } from './EarlierPlacement.tsx';
import type { TitledCourse } from './outline.ts';
import './progress.css';
import { Totals } from './Totals.tsx';
import { progressTexts } from './texts.ts';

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
