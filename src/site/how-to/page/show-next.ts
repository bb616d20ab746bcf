/** After an answer or a tick: brings what comes next into view, and tells a screen reader what has changed. */
import { type Outline, stepsOf } from '#course/how-to/outline.ts';
import { type GuideState, nextPart } from '#course/how-to/state.ts';
import { all, announce } from '../entries/dom.ts';
import { text } from '../entries/draw.ts';
import { partAt, titleOf } from './draw.ts';

const isStep = (part: Element): boolean => part.matches('.guide-step');
const isVerdict = (part: Element | undefined): boolean => part?.matches('.guide-verdict') ?? false;
const isInVerification = (part: Element): boolean => part.closest('.guide-verify') !== null;

const remainingSteps = (outline: Outline, { parts }: GuideState): string =>
  stepsOf(outline)
    .filter(({ key }) => parts.get(key) === 'open')
    .map(({ key }) => titleOf(partAt(key)))
    .join('; ');

/** A verdict as one spoken text. A part without final punctuation, such as its label, gets a colon. */
const spokenVerdict = (verdict: Element): string =>
  all(':scope > :not(.guide-only, .guide-paper)', verdict)
    .map((part) => part.innerText.replace(/[^.?!:]$/, '$&:'))
    .join(' ');

function describeNext(item: HTMLElement, next: HTMLElement | undefined): string {
  if (next && isVerdict(next)) return spokenVerdict(next);
  const isLastStep = isStep(item) && (!next || isInVerification(next));
  const title = isLastStep ? text('verify') : titleOf(next);
  return title && text('next', { title });
}

/** @param item The probe that the reader has answered, or the step that they have ticked. */
export function showNext(item: HTMLElement, outline: Outline, before: GuideState, state: GuideState): void {
  const next = partAt(nextPart(outline, state, item.dataset.part));
  // The item has folded to one line. Focusing that line's button keeps a screen reader's position.
  all(':scope > .guide-said > .guide-change', item)[0]?.focus({ preventScroll: true });
  item.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  // Text between two items must not be scrolled past unread.
  const distance = next ? next.getBoundingClientRect().top - item.getBoundingClientRect().bottom : 0;
  const isNear = distance <= innerHeight / 2;
  if (isNear || isVerdict(next)) next?.scrollIntoView({ block: 'nearest', behavior: 'instant' });

  // The steps are listed when an answer has decided them: with the verdict, or when they change and no verdict is due.
  const steps = remainingSteps(outline, state);
  const canDecideSteps = !isStep(item) && !isInVerification(item);
  const haveStepsChanged = steps !== remainingSteps(outline, before) && !state.isPending;
  const listsSteps = canDecideSteps && (isVerdict(next) || haveStepsChanged);
  const sentences = [
    isStep(item) && text('ticked', { title: titleOf(item) }),
    describeNext(item, next),
    listsSteps && steps && text('remaining', { steps }),
  ];
  announce(sentences.filter(Boolean).join(' '));
}
