/** One flash card on a question screen. Its button turns it, and four buttons then rate how well it was known. */
import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { GRADES, type Grade } from '#course/cards/schedule.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import './cards.css';
import de from '#content/i18n/cards.de.json' with { type: 'json' };
import en from '#content/i18n/cards.en.json' with { type: 'json' };
import { textsFor } from '#i18n/texts.ts';
import type { CardFace } from './faces.ts';

interface Props {
  readonly card: CardFace;
  /** Shows the meaning first, and asks for the term. */
  readonly isReversed: boolean;
  readonly onGrade: (grade: Grade) => void;
}

export function Card({ card, isReversed, onGrade }: Props): JSX.Element {
  const text = textsFor(useLang(), { de, en });
  const [isTurned, setTurned] = useState(false);
  const goodButton = useRef<HTMLButtonElement>(null);
  // Focus the "good" rating, so that the key that turned the card also moves on.
  useLayoutEffect(() => goodButton.current?.focus({ preventScroll: true }), [isTurned]);

  const isTerm = card.id.startsWith('term/');
  const term = (
    <span class={isTerm ? 'card-term' : 'card-question'}>
      <InlineMarkdown text={card.term} />
    </span>
  );
  const meaning = (
    <span class="card-meaning">
      <InlineMarkdown text={card.meaning} />
    </span>
  );
  return (
    <form
      class="card"
      onKeyDown={({ key, ctrlKey, altKey, metaKey }) => {
        const grade = GRADES.find((one) => String(one) === key);
        if (isTurned && grade && !ctrlKey && !altKey && !metaKey) onGrade(grade);
      }}
    >
      <div class="card-face" data-turned={isTurned}>
        <p class="card-front" id="card-front">
          <span class="card-note">{text(isReversed ? 'askTerm' : isTerm ? 'askMeaning' : 'askFact')}</span>{' '}
          {isReversed ? meaning : term}
        </p>
        <div class="card-back" role="status" {...announced}>
          {isTurned ? (
            <>
              {isReversed ? term : null}
              {card.full ? <span class="card-note">{card.full}</span> : null}
              {isReversed ? null : meaning}
              <a href={card.lesson.href}>{card.lesson.name}</a>
            </>
          ) : null}
        </div>
      </div>
      {isTurned ? (
        <fieldset class="quiz-actions card-grades" aria-labelledby="card-grades">
          <p id="card-grades">{text('grades')}</p>
          {GRADES.map((grade) => (
            <Button key={grade} buttonRef={grade === 3 ? goodButton : null} onClick={() => onGrade(grade)}>
              {text(`grade.${grade}`)}
            </Button>
          ))}
        </fieldset>
      ) : (
        <div class="quiz-actions">
          <Button isPrimary data-first aria-describedby="card-front" onClick={() => setTurned(true)}>
            {text('turn')}
          </Button>
        </div>
      )}
    </form>
  );
}
