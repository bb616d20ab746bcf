/** After an answer or a tick: brings what comes next into view, and tells a screen reader what has changed. */
import { all, announce, text } from '../../names/form.ts';
import { applies } from './branches.ts';
import { scopeOf, titleOf } from './checks.ts';
import { isLeftToDo, STEPS } from './steps.ts';

const NEXT = '.guide-verdict:is([data-way], [data-verdict]), .guide-item[data-state="open"]';

export const remainingSteps = (): string => STEPS.filter(isLeftToDo).map(titleOf).join('; ');

const wordsOf = (verdict: Element): string =>
  all(':scope > :not(.guide-only)', verdict)
    .map((part) => part.innerText.replace(/[^.?!:]$/, '$&:'))
    .join(' ');

/** Moves the focus to the button in the line that `item` has folded to. */
export function leadOn(item: HTMLElement, stepsBefore: string): void {
  const next = all(NEXT).find(
    (part) => applies(part) && item.compareDocumentPosition(part) === Node.DOCUMENT_POSITION_FOLLOWING,
  );
  all('.guide-change, .guide-tick > button', item)[0]?.focus({ preventScroll: true });
  item.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  // Text between two items must not be scrolled past unread.
  const isFar =
    next && next.getBoundingClientRect().top - item.getBoundingClientRect().bottom > innerHeight / 2;
  if (!isFar || next.matches('.guide-verdict'))
    next?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const isVerdict = next?.matches('.guide-verdict') ?? false;
  const steps = remainingSteps();
  const namesSteps =
    steps &&
    !scopeOf(item) &&
    item.matches('.guide-check') &&
    (isVerdict || (steps !== stepsBefore && !all('.guide-pending:not([hidden])')[0]));
  const first = next && (isVerdict ? wordsOf(next) : text('next', { title: titleOf(next) }));
  announce([first, namesSteps && text('remaining', { steps })].filter(Boolean).join(' '));
}
