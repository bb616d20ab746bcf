/** Frames one question of a quiz or practice round with a progress bar and a close button, and focuses the question. */
import { X } from 'lucide-preact';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import './question-screen.css';
import { quizTexts } from './texts.ts';

interface Props {
  /** The question's position, counted from 0. */
  readonly at: number;
  readonly count: number;
  /** Leaves the round, which can be continued later. */
  readonly onClose?: (() => void) | undefined;
  /** A form whose last child is `.quiz-actions`. Its `legend`, or an element with `data-first`, takes the focus. */
  readonly children: ComponentChildren;
}

export function QuestionScreen({ at, count, onClose, children }: Props): JSX.Element {
  const text = quizTexts(useLang());
  const screen = useRef<HTMLDivElement>(null);
  const focusedAt = useRef<number>();
  // A question may load after this screen, so look for it after each render. The previously focused button is gone.
  useLayoutEffect(() => {
    const first = screen.current?.querySelector<HTMLElement>('legend, [data-first]');
    if (!first || focusedAt.current === at) return;
    focusedAt.current = at;
    screen.current?.scrollIntoView({ block: 'start', behavior: 'instant' });
    if (document.activeElement === document.body) first.focus({ preventScroll: true });
  });
  return (
    <div class="question-screen" ref={screen}>
      <div class="question-steps">
        <div role="img" aria-label={text('progress', { at: at + 1, count })}>
          {Array.from({ length: count }, (_, step) => (
            <i key={step} data-reached={step <= at || undefined} />
          ))}
        </div>
        {onClose ? (
          <Button isQuiet aria-label={text('close')} title={text('close')} onClick={onClose}>
            <X />
          </Button>
        ) : null}
      </div>
      {children}
    </div>
  );
}
