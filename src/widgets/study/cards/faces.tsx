/** Renders the front and back of a flash card for a term, a command or a key figure. */
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { DeckCard } from './model.ts';

export function faceOf(card: DeckCard) {
  const term = (
    <span class={card.kind ? 'card-question' : 'card-term'}>
      <InlineMarkdown text={card.term} />
    </span>
  );
  const meaning = (
    <span class="card-meaning">
      <InlineMarkdown text={card.meaning} />
    </span>
  );
  const full = card.full === '' ? null : <span class="card-full">{card.full}</span>;
  const isReversed = card.side === 'meaning';
  return {
    front: isReversed ? meaning : term,
    back: (
      <>
        {isReversed ? term : full}
        {isReversed ? full : meaning}
        <p class="question-hint">
          <a href={card.lesson.href}>{card.lesson.name}</a>
        </p>
      </>
    ),
  };
}
