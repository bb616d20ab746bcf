/** The progress page: the learner's next step, totals so far, and what to repeat in each module. */
import { Fragment } from 'preact';
import { evidenceOf } from '../../../course/advice/evidence.ts';
import { savedAssignmentIds } from '../../../course/assignment/saved-ids.ts';
import type { Lang } from '../../../i18n/language.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import { EarlierPlacement } from './EarlierPlacement.tsx';
import { ModuleRow } from './ModuleRow.tsx';
import type { TitledCourse } from './outline.ts';
import './progress.css';
import { Recommendation } from './Recommendation.tsx';
import { Totals } from './Totals.tsx';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly course: TitledCourse;
}

/** The modules in the order of the overview: those of each part, and then the rest. */
function groupsOf(lang: Lang, { parts, modules }: TitledCourse) {
  const inParts = parts.flatMap((part) => part.modules);
  return [
    ...parts.map((part) => ({ ...part, modules: modules.filter(({ slug }) => part.modules.includes(slug)) })),
    { title: progressTexts(lang)('further'), modules: modules.filter(({ slug }) => !inParts.includes(slug)) },
  ].filter((group) => group.modules.length > 0);
}

function Progress({ lang, course }: Props) {
  const { record } = useRecord();
  const evidence = evidenceOf(record, course);
  const coreIds = course.path.steps.filter((step) => step.core).map(({ id }) => id);
  return (
    <div class="progress not-content" data-pagefind-ignore>
      {savedAssignmentIds(record).length > 0 ? (
        <p>
          <LinkButton href={pagePath(lang, 'assignment')}>{progressTexts(lang)('assignments')}</LinkButton>
        </p>
      ) : null}
      <Recommendation lang={lang} course={course} record={record} coreIds={coreIds} />
      <Totals lang={lang} course={course} record={record} coreIds={coreIds} />
      <section aria-labelledby="progress-modules">
        <h2 id="progress-modules">{progressTexts(lang)('modules')}</h2>
        {groupsOf(lang, course).map(({ title, modules }) => (
          <Fragment key={title}>
            <h3>{title}</h3>
            <ol class="plain-list progress-modules">
              {modules.map((module) => (
                <ModuleRow
                  key={module.slug}
                  lang={lang}
                  module={module}
                  record={record}
                  evidence={evidence}
                  coreIds={coreIds}
                />
              ))}
            </ol>
          </Fragment>
        ))}
        <EarlierPlacement lang={lang} record={record} />
        <p class="progress-note">{progressTexts(lang)('levelRule')}</p>
      </section>
    </div>
  );
}

export default withErrorBoundary(Progress);
