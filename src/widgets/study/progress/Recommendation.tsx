/** Shows whether the core is finished, and the button that leads to the next step. */
import type { JSX } from 'preact';
import { isCoreFinished } from '../../../course/record/core-progress.ts';
import { countIn } from '../../../course/record/progress.ts';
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
  readonly coreIds: readonly string[];
}

export function Recommendation({ lang, course, record, coreIds }: Props): JSX.Element {
  const text = progressTexts(lang);
  const hasPlacementResult = readEntry(record, 'placement', 'result') !== undefined;
  const canSkipLessons = countIn(record, 'lessons', coreIds).done < coreIds.length;
  const placement = pagePath(lang, 'placement');
  return (
    <div class="next-step">
      <p>
        <strong>{text(isCoreFinished(record, coreIds) ? 'coreFinished' : 'next')}</strong>{' '}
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
