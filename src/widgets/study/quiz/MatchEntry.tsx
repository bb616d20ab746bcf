/**
 * The input for a matching question. Each left item has a drop-down list, and the right items can also be dragged
 * onto it.
 */
import { useState } from 'preact/hooks';
import { shownOrder } from '#course/quiz/shuffle.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { plain } from '../../ui/text/backticks.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { EntryProps } from './entry.ts';
import { withPair } from './model.ts';
import { RowFeedback } from './RowFeedback.tsx';
import { quizTexts } from './texts.ts';

export function MatchEntry(props: EntryProps<'match', 'match'>) {
  const { question, seed, id, graded, onChange } = props;
  const text = quizTexts(useLang());
  const [dragged, setDragged] = useState<number>();
  const { rights } = props.answer;
  if (graded) return <RowFeedback graded={graded} />;
  const order = shownOrder(question, seed);
  const unassigned = order.filter((place) => !rights.includes(place));
  return (
    <>
      <p class="question-hint">{text('match')}</p>
      <ul class="plain-list quiz-match">
        {question.pairs.map(({ left }, at) => (
          <li
            key={left}
            onDragOver={(event) => event.preventDefault()}
            onDrop={(event) => {
              event.preventDefault();
              if (dragged !== undefined) onChange(withPair(rights, at, dragged));
              setDragged(undefined);
            }}
          >
            <label for={`${id}-match-${at}`}>
              <InlineMarkdown text={left} />
            </label>
            <select
              id={`${id}-match-${at}`}
              class="input"
              value={String(rights[at] ?? -1)}
              onChange={(event) => onChange(withPair(rights, at, Number(event.currentTarget.value)))}
            >
              <option value="-1">{text('matchNone')}</option>
              {order.map((place) => (
                <option key={place} value={String(place)}>
                  {plain(question.pairs[place]?.right ?? '')}
                </option>
              ))}
            </select>
          </li>
        ))}
      </ul>
      {unassigned.length > 0 ? (
        <ul class="plain-list quiz-pool" aria-hidden="true">
          <li class="question-hint">{text('matchPool')}</li>
          {unassigned.map((place) => (
            <li
              key={place}
              class="quiz-chip"
              draggable
              onDragStart={(event) => {
                event.dataTransfer?.setData('text/plain', question.pairs[place]?.right ?? '');
                setDragged(place);
              }}
              onDragEnd={() => setDragged(undefined)}
            >
              <InlineMarkdown text={question.pairs[place]?.right ?? ''} />
            </li>
          ))}
        </ul>
      ) : null}
    </>
  );
}
