/** After an answer or a tick: brings what comes next into view, and tells a screen reader what has changed. */
import { type Outline, stepsOf } from '../../../course/how-to/outline.ts';
import { type GuideState, nextPart } from '../../../course/how-to/state.ts';
import { all, announce } from '../../names/dom.ts';
import { text } from '../../names/draw.ts';
import { partAt, titleOf } from './draw.ts';

const remainingSteps = (outline: Outline, { parts }: GuideState): string =>
  stepsOf(outline)
    .filter(({ key }) => parts.get(key) === 'open')
    .map(({ key }) => titleOf(partAt(key)))
    .join('; ');

const wordsOf = (verdict: Element): string =>
  all(':scope > :not(.guide-only, .guide-paper)', verdict)
    .map((part) => part.innerText.replace(/[^.?!:]$/, '$&:'))
    .join(' ');

/** Moves the focus to the button in the line that `item` has folded to. That keeps a screen reader's position. */
export function leadOn(item: HTMLElement, outline: Outline, before: GuideState, state: GuideState): void {
  const isStep = item.matches('.guide-step');
  const next = partAt(nextPart(outline, state, item.dataset.part));
  all(':scope > .guide-said > .guide-change', item)[0]?.focus({ preventScroll: true });
  item.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const isVerdict = next?.matches('.guide-verdict') ?? false;
  // Text between two items must not be scrolled past unread.
  const isFar =
    next && next.getBoundingClientRect().top - item.getBoundingClientRect().bottom > innerHeight / 2;
  if (!isFar || isVerdict) next?.scrollIntoView({ block: 'nearest', behavior: 'instant' });

  const steps = remainingSteps(outline, state);
  const hasNewSteps = isVerdict || (steps !== remainingSteps(outline, before) && !state.isPending);
  const isLastStep = isStep && (!next || next.closest('.guide-verify'));
  const title = isLastStep ? text('verify') : titleOf(next);
  announce(
    [
      isStep && text('ticked', { title: titleOf(item) }),
      next && isVerdict ? wordsOf(next) : title && text('next', { title }),
      steps && !isStep && hasNewSteps && !item.closest('.guide-verify') && text('remaining', { steps }),
    ]
      .filter(Boolean)
      .join(' '),
  );
}
