/**
 * The layout of every exercise's task pane: the learner's position in the exercise, the current task and a row of
 * buttons.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { namedStop, useScrollStop } from '../../ui/frame/useScrollStop.ts';
import { delayResizeWhilePressed } from './delay-resize.ts';
import './task-pane.css';
import { keepTaskInView } from './reveal.ts';

interface Props {
  /** Identifies the current step. When it changes, the text scrolls to the top and the heading takes the focus. */
  readonly stepKey: string;
  /** Whether the step is showing its result. A change also scrolls the text to the top. */
  readonly isDone?: boolean;
  /** Shown above the heading: a `StepMenu`, or a line such as the ticket's number. */
  readonly position?: ComponentChildren;
  readonly title: string;
  readonly children: ComponentChildren;
  /** At most two buttons: Help or a way out, then the next move. Put any others into a `.guide-moves` in the text. */
  readonly actions?: ComponentChildren;
  readonly class?: string;
  /** Focuses the heading on the first render too. Set it when this frame replaces another one. */
  readonly takesFocus?: boolean;
}

/** The elements to try, in order, when the focused control disappears. */
const FOCUS_FALLBACKS = ['.question :is(input, select)', '.guide-actions .button-primary', 'h2'];

export function TaskPaneFrame({
  stepKey,
  isDone,
  position,
  title,
  children,
  actions,
  takesFocus,
  class: extra = '',
}: Props) {
  const root = useRef<HTMLDivElement>(null);
  const scrollArea = useScrollStop<HTMLDivElement>();
  const previousStepKey = useRef(takesFocus ? undefined : stepKey);
  const isUpdate = root.current !== null;
  const focused = root.current?.querySelector(':focus');
  useLayoutEffect(() => {
    // Scrolling forces a layout, which the first render does not need.
    if (isUpdate) scrollArea.ref.current?.scrollTo(0, 0);
  }, [stepKey, isDone]);
  useEffect(() => keepTaskInView(scrollArea.ref.current), []);
  useEffect(() => delayResizeWhilePressed(root.current), []);
  useLayoutEffect(() => {
    const find = (selector: string) => root.current?.querySelector<HTMLElement>(selector);
    if (previousStepKey.current !== stepKey) {
      previousStepKey.current = stepKey;
      // Do not take the focus from a control outside the task pane, such as Undo or Reset, which also change the step.
      if (focused || document.activeElement === document.body) find('h2')?.focus();
    } else if (focused && !focused.isConnected) {
      FOCUS_FALLBACKS.map(find).find(Boolean)?.focus({ preventScroll: true });
    }
  });
  return (
    <div class={`guide ${extra}`} ref={root}>
      {position ? <div class="guide-position">{position}</div> : null}
      <div class="guide-text" ref={scrollArea.ref} {...namedStop(scrollArea.tabIndex, title)}>
        <h2 tabIndex={-1}>{title}</h2>
        {children}
      </div>
      <div class="guide-actions">{actions}</div>
    </div>
  );
}
