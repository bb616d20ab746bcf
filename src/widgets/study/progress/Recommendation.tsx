/** Shows the completed share of the course, and the button that leads to the next step. */
import type { JSX } from 'preact';
import { type Count, coursePercent } from '../../../course/record/progress.ts';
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
  /** The count of core lessons, while the core is the learner's route. */
  readonly onCore: Count | undefined;
}

export function Recommendation({ lang, course, record, onCore }: Props): JSX.Element {
  const text = progressTexts(lang);
  const percent = coursePercent(record, course.modules);
  // On the core, its own tile has the count.
  const showsPercent = percent > 0 && !onCore;
  const hasPlacementResult = readEntry(record, 'placement', 'result') !== undefined;
  const canSkipLessons = onCore ? onCore.done < onCore.total : percent < 100;
  const placement = pagePath(lang, 'placement');
  return (
    <div class="next-step">
      <p>
        <strong>{showsPercent ? text('coursePercent', { percent }) : text('next')}</strong>{' '}
        {hasPlacementResult && <a href={placement}>{text('placement.result')}</a>}
        {!hasPlacementResult && canSkipLessons && (
          <>
            {text('experienced')} <a href={placement}>{text('placement.take')}</a>
          </>
        )}
      </p>
      <NextStepButton lang={lang} path={course.path} />
    </div>
  );
}
