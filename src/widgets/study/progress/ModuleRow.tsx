/** One module on the progress page. It expands to show its lessons, labs and quiz. */
import { ChevronRight, Circle, CircleCheck, CircleDashed, RotateCcw, SkipForward } from 'lucide-preact';
import type { Evidence } from '../../../course/advice/evidence.ts';
import { moduleLevel, reviewOf } from '../../../course/advice/levels.ts';
import { labStatus } from '../../../course/exercise/credit.ts';
import { waivedLessons } from '../../../course/record/added-lessons.ts';
import { completionOf, isQuizPassed, skippableLessons } from '../../../course/record/progress.ts';
import { type LearnerRecord, readEntry } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import { describeEvidence } from './basis.ts';
import { type StepLink, stepLinks, type TitledCourse, type TitledModule } from './outline.ts';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly module: TitledModule;
  readonly record: LearnerRecord;
  readonly course: TitledCourse;
  readonly evidence: readonly Evidence[];
  /** The core's lessons while the core is the learner's route. A module that has some is measured by those alone. */
  readonly routeIds: readonly string[];
}

const ICONS = {
  new: Circle,
  skipped: SkipForward,
  started: CircleDashed,
  finished: CircleCheck,
  helped: CircleCheck,
  unaided: CircleCheck,
} as const;

function statusOf(record: LearnerRecord, { kind, id }: StepLink): keyof typeof ICONS {
  if (kind === 'lab') return labStatus(record, id);
  if (kind === 'lesson') {
    if (readEntry(record, 'lessons', id)) return 'finished';
    return skippableLessons(record).includes(id) ? 'skipped' : 'new';
  }
  const score = readEntry(record, 'scores', id);
  if (isQuizPassed(score)) return 'finished';
  return score || readEntry(record, 'quizzes', id) ? 'started' : 'new';
}

function summaryOf({ lang, module, record, routeIds }: Props): { percent: number; parts: string[] } {
  const text = progressTexts(lang);
  const { lessons, labs, quiz, percent } = completionOf(record, module);
  const labPart = text('part.labs', { ...labs });
  const quizPart = quiz ? [text('part.quiz', { ...quiz })] : [];
  const onRoute = module.lessons.filter(({ id }) => routeIds.includes(id));
  if (onRoute.length > 0) {
    const count = {
      done: onRoute.filter(({ id }) => readEntry(record, 'lessons', id)).length,
      total: onRoute.length,
    };
    const parts = [
      ...(count.done > 0 ? [text('part.core', count)] : []),
      ...(labs.done > 0 ? [labPart] : []),
      ...quizPart,
    ];
    return { percent: Math.floor((100 * count.done) / count.total), parts };
  }
  if (percent === 0 && !quiz) return { percent, parts: [] };
  const parts = [text('part.lessons', { ...lessons }), ...(labs.total > 0 ? [labPart] : [])];
  return { percent, parts: [...parts, ...(quiz ? quizPart : [text('part.noQuiz')])] };
}

export function ModuleRow(props: Props) {
  const { lang, course, module, record, evidence } = props;
  const text = progressTexts(lang);
  const { percent, parts } = summaryOf(props);
  const level = moduleLevel(module, evidence);
  const review = reviewOf(record, module, level);
  const gaps = review.kind === 'lessons' ? review.lessons : [];
  const basis = describeEvidence(lang, course, record, module, level.evidence);
  const optional = module.lessons.flatMap((lesson) => lesson.labs).filter((lab) => lab.isOptional);
  const notesOn = ({ kind, id }: StepLink): readonly string[] =>
    kind === 'lesson'
      ? [
          ...(waivedLessons(record, module.lessons).includes(id) ? [text('waived')] : []),
          ...(gaps.includes(id) ? [text('gap')] : []),
          ...(readEntry(record, 'place', 'lesson') === id ? [text('openedLast')] : []),
        ]
      : optional.filter((lab) => lab.id === id).map(() => text('optional'));
  return (
    <li data-review={review.kind}>
      <details>
        <summary>
          <span class="progress-title">
            <ChevronRight />{' '}
            <span>
              {module.title} {parts.length > 0 ? <small>{parts.join(' · ')}</small> : null}
            </span>
          </span>{' '}
          <span class="progress-level">
            {review.kind !== 'none' ? (
              <>
                {review.kind === 'good' ? <CircleCheck /> : <RotateCcw />}{' '}
                {review.kind === 'lessons'
                  ? text.plural('review.lessons', gaps.length)
                  : text(`review.${review.kind}`)}
              </>
            ) : null}
          </span>{' '}
          <span class="progress-bar" aria-hidden="true">
            <span style={{ inlineSize: `${percent}%` }} />
          </span>
          <span class="progress-percent">{percent > 0 ? text('percent', { percent }) : ''}</span>
        </summary>
        <ul class="plain-list progress-steps">
          {stepLinks(lang, module).map((link) => {
            const status = statusOf(record, link);
            const Icon = ICONS[status];
            return (
              <li key={link.href} data-status={status}>
                <Icon />
                <span>
                  <a href={link.href}>{link.label}</a>{' '}
                  <small>{[text(`status.${status}`), ...notesOn(link)].join(' · ')}</small>
                </span>
              </li>
            );
          })}
        </ul>
        {basis.length > 0 ? <p class="progress-basis">{basis.join(' · ')}</p> : null}
      </details>
    </li>
  );
}
