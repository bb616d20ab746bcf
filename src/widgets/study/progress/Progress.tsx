/** The progress page: the learner's next step, totals so far, and what to repeat in each module. */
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

function Progress({ lang, course }: Props) {
  const { record } = useRecord();
  const evidence = evidenceOf(record, course);
  return (
    <div class="progress not-content" data-pagefind-ignore>
      {savedAssignmentIds(record).length > 0 ? (
        <p>
          <LinkButton href={pagePath(lang, 'assignment')}>{progressTexts(lang)('assignments')}</LinkButton>
        </p>
      ) : null}
      <Recommendation {...{ lang, course, record }} />
      <Totals {...{ lang, course, record }} />
      <section aria-labelledby="progress-modules">
        <h2 id="progress-modules">{progressTexts(lang)('modules')}</h2>
        <ol class="plain-list progress-modules">
          {course.modules.map((module) => (
            <ModuleRow key={module.slug} {...{ lang, course, module, record, evidence }} />
          ))}
        </ol>
        <EarlierPlacement {...{ lang, record }} />
        <p class="progress-note">{progressTexts(lang)('levelRule')}</p>
      </section>
    </div>
  );
}

export default withErrorBoundary(Progress);
