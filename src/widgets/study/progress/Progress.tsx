/** The progress page: the next step, the level of each topic, and how much of the course is done. */
import { skippableLessons, topicLevels } from '../../../course/advice/levels.ts';
import { keptIds } from '../../../course/assignment/kept-ids.ts';
import { guarded } from '../../ui/frame/ErrorBoundary.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import { ModuleRow } from './ModuleRow.tsx';
import type { TitledCourse } from './outline.ts';
import './progress.css';
import { Recommendation } from './Recommendation.tsx';
import { Topics } from './Topics.tsx';
import { Totals } from './Totals.tsx';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly course: TitledCourse;
}

function Progress({ lang, course }: Props) {
  const { record } = useRecord();
  const levels = topicLevels(record, course);
  const skippable = skippableLessons(record, levels);
  return (
    <div class="progress not-content" data-pagefind-ignore>
      {keptIds(record).length > 0 ? (
        <p>
          <a class="button" href={pagePath(lang, 'assignment')}>
            {progressTexts(lang)('assignments')}
          </a>
        </p>
      ) : null}
      <Recommendation {...{ lang, course, record, levels }} />
      <Totals {...{ lang, course, record }} />
      <Topics {...{ lang, course, record, levels }} />
      <section aria-labelledby="progress-modules">
        <h2 id="progress-modules">{progressTexts(lang)('modules')}</h2>
        <ol class="progress-modules">
          {course.modules.map((module, number) => (
            <ModuleRow key={module.slug} {...{ lang, module, number, record, skippable }} />
          ))}
        </ol>
      </section>
    </div>
  );
}

export default guarded(Progress);
