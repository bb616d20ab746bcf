/** Folds the checks that are answered, and decides which verdict follows from them. */
import { type Facts, isConfirmed } from '../../../course/how-to/questions.ts';
import { all, text } from '../../names/form.ts';
import { form } from '../../names/page.ts';
import { applies, RULED_OUT, ruleOutAfter, setHidden } from './branches.ts';

export const CHECKS = all('.guide-check');

/** A question is stored by its id. Every key is the same in both languages. */
export const keyOfCheck = (check: HTMLElement): string =>
  check.dataset.question ?? form.keyAt('check', CHECKS.indexOf(check));

/** The shared final check has a verdict of its own. */
export const scopeOf = (part: Element): Element | null => part.closest('.guide-verify');

export const titleOf = (part: Element): string => part.querySelector('.guide-title, h3')?.textContent ?? '';

/** `waiting`: one of the final checks, whose turn has not come. */
type State = 'open' | 'waiting' | 'done' | 'stopped';

function showCheck(check: HTMLElement, isWaiting: boolean): State {
  const key = keyOfCheck(check);
  const lines = all('[data-said]', check);
  for (const line of lines) line.hidden = line.dataset.said !== form.entry(key);
  const answer = lines.find(({ hidden }) => !hidden)?.dataset.said;
  const goOn = form.setup.questions.find(({ id }) => id === key)?.options ?? [{ id: 'pass' }];
  const answered = goOn.some(({ id }) => id === answer) ? 'done' : 'stopped';
  const state = answer ? answered : isWaiting ? 'waiting' : 'open';
  check.dataset.state = state;
  for (const button of all<HTMLButtonElement>('.guide-answers > button', check))
    button.ariaPressed = button.value === answer ? 'true' : null;
  for (const body of all('.guide-body', check)) setHidden(body, state === 'waiting');
  for (const note of all('.guide-said > small', check)) note.hidden = !form.isCarried(key);
  for (const button of all('.guide-change', check)) {
    button.textContent = text(answer ? 'change' : 'show');
    button.ariaLabel = `${button.textContent}: ${titleOf(check)}`;
  }
  return state;
}

/** A verdict waits for every check above it, so that an answer from another guide cannot skip a safeguard. */
export function showChecks(facts: Facts, opened: ReadonlySet<Element>): void {
  const unfinished = new Set<Element | null>();
  let answer: string | undefined;
  for (const part of all('.guide-check, [data-way], [data-verdict]')) {
    const { way, verdict } = part.dataset;
    const scope = scopeOf(part);
    if (verdict !== undefined)
      part.toggleAttribute(RULED_OUT, unfinished.has(scope) || !isConfirmed(verdict, facts));
    else if (way !== undefined) {
      part.toggleAttribute(RULED_OUT, way !== answer);
      // The way on from a check without `<Ask>` may lead back into the steps.
      if (applies(part) && !scope && !part.closest('[data-stop]')) ruleOutAfter(part);
    } else {
      const state = showCheck(part, scope !== null && unfinished.has(scope) && !opened.has(part));
      answer = form.entry(keyOfCheck(part));
      if (state !== 'done' && applies(part)) unfinished.add(scope);
    }
  }
}
