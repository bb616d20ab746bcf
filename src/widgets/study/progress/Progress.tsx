/** The progress page: next step, totals and the mastery of each module. */
import { cardsDue, masteryOf } from '../../../course/progress.ts';
import { drillTally } from '../../../course/record/drills.ts';
import { type LearnerRecord, readSection } from '../../../course/record/record.ts';
import { bestExam } from '../../../course/record/summary.ts';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import { ModuleRow } from './ModuleRow.tsx';
import type { TitledModule } from './outline.ts';
import './progress.css';
import { Recommendation } from './Recommendation.tsx';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly modules: readonly TitledModule[];
  readonly drillIds: readonly string[];
}

function Totals({ lang, modules, drillIds, record }: Props & { readonly record: LearnerRecord }) {
  const text = progressTexts(lang);
  const all = modules.map((module) => masteryOf(record, module));
  const sum = (part: 'lessons' | 'labs', key: 'done' | 'total') =>
    all.reduce((total, mastery) => total + mastery[part][key], 0);
  const of = (total: number) => text('of', { total });
  const exam = bestExam(record);
  const drills = drillTally(record, drillIds);
  const drillNotes = (['unaided', 'helped'] as const)
    .filter((kind) => drills[kind] > 0)
    .map((kind) => text(`drills.${kind}`, { count: drills[kind] }));
  const learned = readSection(record, 'cards').size;
  const tiles = [
    { slug: '', name: 'lessons', value: sum('lessons', 'done'), note: of(sum('lessons', 'total')) },
    { slug: 'labs', name: 'labs', value: sum('labs', 'done'), note: of(sum('labs', 'total')) },
    {
      slug: 'drills',
      name: 'drills',
      value: drills.solved,
      note: [of(drillIds.length), ...drillNotes].join(' · '),
    },
    {
      slug: 'flash-cards',
      name: 'cards',
      value: cardsDue(record, Date.now()),
      note: text('learned', { learned }),
    },
    {
      slug: 'exam/final',
      name: 'exam',
      value: exam ? text('percent', { percent: Math.floor(exam.percent) }) : '–',
      note: text(exam ? (exam.isPassed ? 'passed' : 'failed') : 'notTaken'),
    },
  ] as const;
  return (
    <ul class="progress-totals">
      {tiles.map(({ slug, name, value, note }) => (
        <li key={name} data-total={name}>
          <a href={pagePath(lang, slug)}>{text(`total.${name}`)}</a> <strong>{value}</strong>{' '}
          <span>{note}</span>
        </li>
      ))}
    </ul>
  );
}

function Progress(props: Props) {
  const { lang, modules } = props;
  const text = progressTexts(lang);
  const { record } = useRecord();
  return (
    <div class="progress not-content" data-pagefind-ignore>
      <Recommendation {...{ lang, modules, record }} />
      <Totals {...props} record={record} />
      <section aria-labelledby="progress-modules">
        <h2 id="progress-modules">{text('modules')}</h2>
        <ol class="progress-modules">
          {modules.map((module, number) => (
            <ModuleRow key={module.slug} {...{ lang, module, number, record }} />
          ))}
        </ol>
      </section>
    </div>
  );
}

export default guarded(Progress);
