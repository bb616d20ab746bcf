/** One bar for each block of the exam. */
import { Star } from 'lucide-preact';
import type { JSX } from 'preact';
import { BLOCKS, type Block, CORE_PERCENT } from '../../../course/exam/blueprint.ts';
import { RATINGS, type Rating, readinessOf } from '../../../course/practice/readiness.ts';
import type { Lang } from '../../../i18n/language.ts';
import { useRecord } from '../../ui/record/useRecord.ts';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly blockNames: readonly string[];
  /** If given, only the bars that have moved since these ratings are shown. */
  readonly before?: readonly Rating[];
  readonly onPractise?: (block: Block) => void;
}

export function Readiness({ lang, blockNames, before, onPractise }: Props): JSX.Element {
  const text = practiceTexts(lang);
  const { record, isLoaded } = useRecord();
  const ratings = readinessOf(record, Date.now());
  const rows = BLOCKS.map((block, at) => {
    const [rating = 'unknown', earlier] = [ratings[at], before?.[at]];
    if (before && (!isLoaded || rating === earlier)) return null;
    const [filled, kept] = [RATINGS.indexOf(rating), RATINGS.indexOf(earlier ?? rating)];
    const word = text(`rating.${rating}`);
    const from = earlier && earlier !== 'unknown' ? `${text(`rating.${earlier}`)} → ` : '';
    return (
      <li key={block.id}>
        <strong id={`block-${block.id}`}>
          {blockNames[at]} {block.isCore && !before ? <Star role="img" aria-label={text('core')} /> : null}
        </strong>
        <span>{isLoaded && from + word}</span>
        <div class="readiness-bar">
          {RATINGS.slice(1).map((one, step) => (
            <i key={one} data-fill={step < filled ? (step < kept ? 'kept' : 'new') : undefined} />
          ))}
        </div>
        {onPractise ? (
          <button
            type="button"
            class="button-link"
            aria-describedby={`block-${block.id}`}
            onClick={() => onPractise(block)}
          >
            {text('practise')}
          </button>
        ) : null}
      </li>
    );
  });
  return (
    <>
      {rows.some(Boolean) ? <ul class="readiness plain-list">{rows}</ul> : null}
      {before ? null : (
        <p class="readiness-note">
          <Star /> {text('coreNote', { percent: CORE_PERCENT })}
        </p>
      )}
    </>
  );
}
