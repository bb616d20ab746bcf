/** One flash card. Its front is a button that flips it to show the back and four buttons for rating recall. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { GRADES, type Grade } from '../../../course/cards/schedule.ts';
import type { Lang } from '../../../i18n/language.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { cardTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly front: ComponentChildren;
  readonly back: ComponentChildren;
  /** The card's next due date for each rating, as text. */
  readonly nextDueTexts: Readonly<Record<Grade, string>>;
  readonly onGrade: (grade: Grade) => void;
}

/** Scrolls the card into view as little as possible. If it is taller than the window, its question stays visible. */
export function scrollCardIntoView(card: Element | null | undefined): void {
  if (!card) return;
  card.scrollIntoView({ block: 'nearest' });
  // Measure the card rather than its face, whose position is unreliable during the flip animation.
  const headerPx = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop) || 0;
  if (card.getBoundingClientRect().top < headerPx) card.scrollIntoView({ block: 'start' });
}

export function Card({ lang, front, back, nextDueTexts, onGrade }: Props) {
  const text = cardTexts(lang);
  const [isTurned, setTurned] = useState(false);
  const goodButton = useRef<HTMLButtonElement>(null);
  const card = useRef<HTMLFormElement>(null);
  // Focus the "good" rating, so that the key that flipped the card also moves on.
  useLayoutEffect(() => {
    if (!isTurned) return;
    goodButton.current?.focus({ preventScroll: true });
    scrollCardIntoView(card.current);
  }, [isTurned]);

  return (
    <form
      class="card"
      ref={card}
      onKeyDown={({ key, ctrlKey, altKey, metaKey }) => {
        const grade = GRADES.find((one) => String(one) === key);
        if (isTurned && grade && !ctrlKey && !altKey && !metaKey) onGrade(grade);
      }}
    >
      <div class="card-face" data-turned={isTurned}>
        {isTurned ? (
          <p class="card-front">{front}</p>
        ) : (
          <button type="button" class="card-front" onClick={() => setTurned(true)}>
            {front} <span class="card-hint">{text('turn')}</span>
          </button>
        )}
        <div class="card-back" role="status" {...announced}>
          {isTurned ? back : null}
        </div>
      </div>
      <fieldset class="card-grades" hidden={!isTurned}>
        <legend>{text('grades')}</legend>
        {GRADES.map((grade) => (
          <Button key={grade} buttonRef={grade === 3 ? goodButton : undefined} onClick={() => onGrade(grade)}>
            <span>
              <span class="quiz-digit" aria-hidden="true">
                {grade}
              </span>{' '}
              {text(`grade.${grade}`)}
            </span>{' '}
            <span class="question-hint">{nextDueTexts[grade]}</span>
          </Button>
        ))}
      </fieldset>
    </form>
  );
}
