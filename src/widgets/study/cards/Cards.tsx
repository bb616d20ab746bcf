/**
 * Flash cards with spaced repetition: shows a deck's cards for today one by one, and reschedules each by its rating.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { parseCardHistory } from '../../../course/cards/saved-cards.ts';
import type { Grade } from '../../../course/cards/schedule.ts';
import { countNewCardsToday, dailyCards, NEW_CARDS_PER_DAY } from '../../../course/cards/today.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Select } from '../../ui/controls/Select.tsx';
import '../../ui/controls/fields.css';
import type { Lang } from '../../../i18n/language.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import '../quiz/quiz.css';
import { Card, scrollCardIntoView } from './Card.tsx';
import './cards.css';
import { faceOf } from './faces.tsx';
import {
  type CardFace,
  deckOf,
  doneSentence,
  dueTextsByGrade,
  KINDS,
  missedIn,
  type PartDeck,
  SIDES,
  type Side,
} from './model.ts';
import { QuestionCard } from './QuestionCard.tsx';
import { cardTexts } from './texts.ts';
import { useCards } from './useCards.ts';

interface Props {
  readonly lang: Lang;
  /** All cards, in the order in which the course explains their subjects. */
  readonly cards: readonly CardFace[];
  readonly parts: readonly PartDeck[];
}

function Cards({ lang, cards, parts }: Props) {
  const text = cardTexts(lang);
  const { memory, nowMs, isReady, notice, read, missed, answer, forgetAll } = useCards(
    lang,
    parts.flatMap(({ modules }) => modules),
  );
  const [deckName, setDeckName] = useState('');
  const [side, setSide] = useState<Side>('term');
  const [newCardLimit, setNewCardLimit] = useState(NEW_CARDS_PER_DAY);
  const frame = useRef<HTMLElement>(null);
  const shouldMoveFocus = useRef(false);

  const deck = deckOf(cards, deckName, side, memory, read);
  const questions = missedIn(missed, deckName, parts);
  const { queue, due, unseen, next } = dailyCards(
    [...questions.keys(), ...deck.keys()],
    memory,
    nowMs,
    newCardLimit,
  );
  const [id = ''] = queue;
  const card = deck.get(id);
  const question = questions.get(id);
  const hasCard = card !== undefined || question !== undefined;
  const cardHistory = parseCardHistory(memory[id]);
  const cardKey = `${id} ${cardHistory?.reps}`;
  // Focus the next card, or the closing message after the last one. Changing the deck does not move the focus.
  // A deferred effect would come too late for a fast typist's next key.
  useLayoutEffect(() => {
    if (shouldMoveFocus.current) {
      frame.current?.querySelector<HTMLElement>('button.card-front, .question legend, .quiz-score')?.focus();
      scrollCardIntoView(frame.current?.querySelector('.card'));
    }
    shouldMoveFocus.current = false;
  }, [cardKey]);
  const withFocusMove = (step: () => void) => {
    shouldMoveFocus.current = true;
    step();
  };

  const count = (slug: string) =>
    deckOf(cards, slug, side, memory, read).size + missedIn(missed, slug, parts).size;
  const rating = {
    lang,
    nextDueTexts: dueTextsByGrade(cardHistory, nowMs, lang),
    onGrade: (grade: Grade) => withFocusMove(() => answer(id, grade)),
  };
  const more = Math.min(unseen, NEW_CARDS_PER_DAY);
  return (
    <section class="quiz cards not-content" aria-label={text('title')} ref={frame} data-pagefind-ignore>
      <p class="quiz-notice" role="status">
        {notice ? text(`notice.${notice}`) : ''}
      </p>
      <div class="field-grid">
        <Select
          id="cards-deck"
          label={text('deck')}
          value={deckName}
          options={[
            { value: '', label: text('deckAll', { count: count('') }) },
            ...KINDS.map((kind) => ({
              value: kind,
              label: text('deckOf', { module: text(`kind.${kind}`), count: count(kind) }),
            })),
            ...parts.map(({ deck: slug, title }) => ({
              value: slug,
              label: text('deckOf', { module: title, count: count(slug) }),
            })),
          ]}
          onChange={setDeckName}
        />
        <Select
          id="cards-side"
          label={text('side')}
          value={side}
          options={SIDES.map((value) => ({ value, label: text(`side.${value}`) }))}
          onChange={setSide}
        />
      </div>
      <div class="cards-table">
        {isReady && hasCard ? (
          <>
            <p class="question-hint">
              {text.plural('left', queue.length, { due, fresh: queue.length - due })}
            </p>
            {card && <Card key={cardKey} {...rating} {...faceOf(card)} />}
            {question && (
              <QuestionCard key={cardKey} {...rating} question={question} seed={cardHistory?.reps ?? 0} />
            )}
          </>
        ) : null}
        {isReady && !hasCard ? (
          <div class="card cards-end">
            <p class="quiz-score" tabIndex={-1}>
              {count(deckName) === 0
                ? text(deckName === 'question' ? 'noneMissed' : 'noneRead')
                : doneSentence(next, lang)}
            </p>
            {more > 0 ? (
              <Button
                isPrimary
                onClick={() => withFocusMove(() => setNewCardLimit(countNewCardsToday(memory, nowMs) + more))}
              >
                {text.plural('more', more)}
              </Button>
            ) : null}
          </div>
        ) : null}
      </div>
      <div class="quiz-foot">
        {read.length > 0 ? <p>{text('source')}</p> : null}
        <p>{text('keys')}</p>
        <p>{text('where')}</p>
        <details>
          <summary>{text('forget')}</summary>
          <Button onClick={forgetAll}>{text('forgetAll')}</Button>
        </details>
      </div>
    </section>
  );
}

export default withErrorBoundary(Cards);
