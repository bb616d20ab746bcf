/** Renders the learner's exam readiness as one bar for each block (topic area) of the exam. */
import { Star } from 'lucide-preact';
import type { JSX } from 'preact';
import { BLOCKS, type Block, isInBlock, SHORT_COURSE_PERCENT } from '#course/exam/blueprint.ts';
import type { PracticeRound } from '#course/practice/practice-round.ts';
import { RATINGS, readinessOf } from '#course/practice/readiness.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { practiceTexts } from './texts.ts';

interface Props {
  readonly blockNames: readonly string[];
  /** If given, only the blocks that this round asked are shown, with their change. */
  readonly after?: PracticeRound;
  readonly onPractise?: (block: Block) => void;
}

export function Readiness({ blockNames, after, onPractise }: Props): JSX.Element {
  const text = practiceTexts(useLang());
  const { record, isLoaded } = useProgress();
  const ratings = readinessOf(record, Date.now());
  const rows = BLOCKS.map((block, at) => {
    const [rating = 'unknown', earlier] = [ratings[at], after?.before[at]];
    if (after && !after.asked.some((key) => isInBlock(block, key))) return null;
    const [filled, kept] = [RATINGS.indexOf(rating), RATINGS.indexOf(earlier ?? rating)];
    const word = text(`rating.${rating}`);
    const from =
      earlier && earlier !== 'unknown' && earlier !== rating ? `${text(`rating.${earlier}`)} → ` : '';
    return (
      <li key={block.id}>
        <strong id={`block-${block.id}`}>
          {blockNames[at]} {block.isCore && !after ? <Star role="img" aria-label={text('core')} /> : null}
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
      {after ? null : (
        <p class="readiness-note">
          <Star /> {text('coreNote', { percent: SHORT_COURSE_PERCENT })}
        </p>
      )}
    </>
  );
}
