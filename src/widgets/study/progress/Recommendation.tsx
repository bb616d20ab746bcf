/** Shows the completed share of the course, and the button that leads to the next step. */
import type { JSX } from 'preact';
import { coreCountOnRoute } from '../../../course/record/core-progress.ts';
import { coursePercent } from '../../../course/record/progress.ts';
import { type LearnerRecord, readEntry } from '../../../course/record/record.ts';
import type { Lang } from '../../../i18n/language.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { NextStepButton } from './NextStepButton.tsx';
import type { TitledCourse } from './outline.ts';
import './recommendation.css';
import { progressTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly course: TitledCourse;
  readonly record: LearnerRecord;
}

export function Recommendation({ lang, course, record }: Props): JSX.Element {
  const text = progressTexts(lang);
  const percent = coursePercent(record, course.modules);
  const coreIds = course.path.steps.filter((step) => step.core).map(({ id }) => id);
  // On the core, its own tile has the count.
  const showsPercent = percent > 0 && !coreCountOnRoute(record, coreIds, course.modules);
  const hasPlacementResult = readEntry(record, 'placement', 'result') !== undefined;
  return (
    <div class="next-step">
      <p>
        <strong>{showsPercent ? text('coursePercent', { percent }) : text('next')}</strong>{' '}
        {hasPlacementResult ? null : text('experienced')}{' '}
        <a href={pagePath(lang, 'placement')}>
          {text(hasPlacementResult ? 'placement.result' : 'placement.take')}
        </a>
      </p>
      <NextStepButton lang={lang} path={course.path} />
    </div>
  );
}
