/**
 * The input for an ordering question: drag the items or move them with buttons. After grading, it shows the correct
 * order with reasons.
 */
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { plain } from '../../ui/text/backticks.ts';
import { InlineMarkdown } from '../../ui/text/InlineMarkdown.tsx';
import type { EntryProps } from './entry.ts';
import { withMove } from './model.ts';
import { RowFeedback } from './RowFeedback.tsx';
import { quizTexts } from './texts.ts';

type Direction = -1 | 1;

export function OrderEntry({ question, answer, graded, onChange }: EntryProps<'order', 'order'>) {
  const text = quizTexts(useLang());
  const list = useRef<HTMLOListElement>(null);
  const [dragged, setDragged] = useState<number>();
  const [pressed, setPressed] = useState<{ readonly item: number; readonly step: Direction }>();
  const { order } = answer;
  // Restore the focus, which the browser drops when a button moves with its list item.
  useLayoutEffect(() => {
    if (pressed)
      list.current?.querySelector<HTMLElement>(`[data-move="${pressed.item} ${pressed.step}"]`)?.focus();
  }, [pressed, order]);
  if (graded) return <RowFeedback graded={graded} />;

  const move = (from: number, to: number, step: Direction) => {
    setPressed({ item: order[from] ?? 0, step });
    onChange(withMove(order, from, to));
  };
  const moved = pressed && question.items[pressed.item];
  return (
    <>
      <p class="question-hint">{text('order')}</p>
      <ol class="plain-list quiz-order" ref={list}>
        {order.map((itemIndex, at) => {
          const itemText = question.items[itemIndex]?.text ?? '';
          return (
            <li
              key={itemIndex}
              draggable
              class={dragged === at ? 'is-dragged' : undefined}
              onDragStart={(event) => {
                event.dataTransfer?.setData('text/plain', itemText);
                setDragged(at);
              }}
              onDragOver={(event) => event.preventDefault()}
              onDragEnd={() => setDragged(undefined)}
              onDrop={(event) => {
                event.preventDefault();
                if (dragged !== undefined) onChange(withMove(order, dragged, at));
                setDragged(undefined);
              }}
            >
              <span>
                <InlineMarkdown text={itemText} />
              </span>
              {([-1, 1] as const).map((step) => (
                <Button
                  key={step}
                  data-move={`${itemIndex} ${step}`}
                  aria-label={text(step < 0 ? 'moveUp' : 'moveDown', { item: plain(itemText) })}
                  onClick={() => move(at, at + step, step)}
                >
                  <span aria-hidden="true">{step < 0 ? '↑' : '↓'}</span>
                </Button>
              ))}
            </li>
          );
        })}
      </ol>
      <p class="sr-only" {...announced}>
        {moved
          ? text('moved', {
              item: plain(moved.text),
              place: order.indexOf(pressed.item) + 1,
              count: order.length,
            })
          : ''}
      </p>
    </>
  );
}
