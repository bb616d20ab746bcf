/** One module on the progress page. It expands to show its lessons, labs and quiz. */
import { ChevronRight, Circle, CircleCheck, CircleDashed, RotateCcw, SkipForward } from 'lucide-preact';
import type { Evidence } from '../../../course/advice/evidence.ts';
import { moduleLevel, reviewOf } from '../../../course/advice/levels.ts';
import { labStatus } from '../../../course/exercise/credit.ts';
import { waivedLessons } from '../../../course/record/added-lessons.ts';
import { countIn, isQuizPassed, skippableLessons } from '../../../course/record/progress.ts';
import { type LearnerRecord, readEntry } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import { type StepLink, stepLinks, type TitledModule } from './outline.ts';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly module: TitledModule;
  readonly record: LearnerRecord;
  readonly evidence: readonly Evidence[];
  readonly coreIds: readonly string[];
}

const ICONS = {
  new: Circle,
  skipped: SkipForward,
  started: CircleDashed,
  finished: CircleCheck,
  credited: CircleCheck,
  helped: CircleCheck,
  unaided: CircleCheck,
} as const;

function statusOf({ record, module }: Props, { kind, id }: StepLink): keyof typeof ICONS {
  if (kind === 'lab') return labStatus(record, id);
  if (kind === 'lesson') {
    const labs = module.lessons.find((lesson) => lesson.id === id)?.labs ?? [];
    const isCredited =
      !readEntry(record, 'visits', id) && labs.some((lab) => readEntry(record, 'labs', lab.id));
    if (readEntry(record, 'lessons', id)) return isCredited ? 'credited' : 'finished';
    return skippableLessons(record).includes(id) ? 'skipped' : 'new';
  }
  const score = readEntry(record, 'scores', id);
  if (isQuizPassed(score)) return 'finished';
  return score || readEntry(record, 'quizzes', id) ? 'started' : 'new';
}

/** What the learner has begun in the module, each out of a total that never changes. */
function summaryOf({ lang, module, record, coreIds }: Props): readonly string[] {
  const text = progressTexts(lang);
  const ids = module.lessons.map(({ id }) => id);
  const core = ids.filter((id) => coreIds.includes(id));
  const deeper = ids.filter((id) => !coreIds.includes(id));
  const labs = module.lessons.flatMap((lesson) => lesson.labs.map(({ id }) => id));
  const counts = [
    ['part.core', countIn(record, 'lessons', core)],
    [core.length > 0 ? 'part.deeper' : 'part.lessons', countIn(record, 'lessons', deeper)],
    ['part.labs', countIn(record, 'labs', labs)],
  ] as const;
  const ticked = (part: string, isDone: boolean) => (isDone ? text('part.done', { part }) : part);
  const parts = counts
    .filter(([, { done }]) => done > 0)
    .map(([key, { done, total }]) => ticked(text(key, { done, total }), done === total));
  const quiz = readEntry(record, 'scores', module.slug);
  return quiz ? [...parts, ticked(text('part.quiz', { ...quiz }), isQuizPassed(quiz))] : parts;
}

export function ModuleRow(props: Props) {
  const { lang, module, record, evidence } = props;
  const text = progressTexts(lang);
  const parts = summaryOf(props);
  const review = reviewOf(record, module, moduleLevel(module, evidence));
  const gaps = review.kind === 'lessons' ? review.lessons : [];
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
    <li>
      <details>
        <summary>
          <span class="progress-title">
            <ChevronRight />{' '}
            <span>
              {module.title} {parts.length > 0 ? <small>{parts.join(' · ')}</small> : null}
            </span>
          </span>{' '}
          {review.kind === 'none' ? null : (
            <span class="progress-level">
              <RotateCcw />{' '}
              {review.kind === 'quiz' ? text('review.quiz') : text.plural('review.lessons', gaps.length)}
            </span>
          )}
        </summary>
        <ul class="plain-list progress-steps">
          {stepLinks(lang, module).map((link) => {
            const status = statusOf(props, link);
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
      </details>
    </li>
  );
}
