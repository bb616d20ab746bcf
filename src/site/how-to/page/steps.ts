/** Shows which steps are done or not needed, on the page and in its outline. */
import { all, text } from '../../names/form.ts';
import { form } from '../../names/page.ts';
import { applies, RULED_OUT } from './branches.ts';
import { titleOf } from './checks.ts';

export const STEPS = all('.guide-step');

export const keyOfStep = (step: HTMLElement): string => form.keyAt('step', STEPS.indexOf(step));

export const isLeftToDo = (step: HTMLElement): boolean => applies(step) && step.dataset.state === 'open';

function isEmpty(step: HTMLElement): boolean {
  const parts = all(':scope > :not(.sl-heading-wrapper, .old-anchor, .guide-skipped, .guide-tick)', step);
  return parts.length > 0 && parts.every((part) => part.hasAttribute(RULED_OUT));
}

export function showSteps(showsAll: boolean): void {
  for (const step of STEPS) {
    const isDone = form.entry(keyOfStep(step)) !== '';
    step.dataset.state = isEmpty(step) && !showsAll ? 'skipped' : isDone ? 'done' : 'open';
    for (const button of all('.guide-tick > button', step)) {
      button.className = isDone ? 'button-link' : 'button';
      button.textContent = text(isDone ? 'undo' : 'done');
      button.ariaLabel = `${button.textContent}: ${titleOf(step)}`;
    }
  }
  for (const link of all<HTMLAnchorElement>('.guide-outline a')) {
    const heading = document.getElementById(decodeURIComponent(link.hash.slice(1)));
    link.parentElement?.toggleAttribute('hidden', Boolean(heading?.closest('[hidden]')));
    link.dataset.state = heading?.closest<HTMLElement>('.guide-step')?.dataset.state ?? '';
  }
}
