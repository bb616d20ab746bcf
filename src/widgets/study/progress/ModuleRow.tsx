/** One module on the progress page. It expands to show its lessons, labs and quiz. */
import {
  ChevronRight,
  Circle,
  CircleCheck,
  CircleDashed,
  CircleX,
  SkipForward,
  TriangleAlert,
} from 'lucide-preact';
import type { Evidence } from '../../../course/advice/evidence.ts';
import { moduleLevel } from '../../../course/advice/levels.ts';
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
  readonly number: number;
  readonly record: LearnerRecord;
  readonly course: TitledCourse;
  readonly evidence: readonly Evidence[];
}

const ICONS = {
  new: Circle,
  skipped: SkipForward,
  started: CircleDashed,
  finished: CircleCheck,
  helped: CircleCheck,
  unaided: CircleCheck,
} as const;

const LEVEL_ICONS = { weak: <CircleX />, fair: <TriangleAlert />, good: <CircleCheck /> } as const;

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

export function ModuleRow({ lang, course, module, number, record, evidence }: Props) {
  const text = progressTexts(lang);
  const { lessons, labs, quiz, percent } = completionOf(record, module);
  const { level, gaps, evidence: moduleEvidence } = moduleLevel(module, evidence);
  const basis = describeEvidence(lang, course, record, module, moduleEvidence);
  const parts = [
    text('part.lessons', { ...lessons }),
    ...(labs.total > 0 ? [text('part.labs', { ...labs })] : []),
    quiz ? text('part.quiz', { ...quiz }) : text('part.noQuiz'),
  ];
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
    <li data-level={level}>
      <details>
        <summary>
          <span class="progress-title">
            <ChevronRight />{' '}
            <span>
              {`${number} ${module.title}`} {percent > 0 || quiz ? <small>{parts.join(' · ')}</small> : null}
            </span>
          </span>{' '}
          <span class="progress-level">
            {level !== 'unassessed' ? (
              <>
                {LEVEL_ICONS[level]} {text(`level.${level}`)}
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
