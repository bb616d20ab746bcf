/** Draws a guide's state. It decides nothing, and reads nothing back from what it has drawn. */
import type { GuideState, PartState } from '../../../course/how-to/state.ts';
import { all, setAttribute, setText, showAll } from '../../names/dom.ts';
import { text } from '../../names/draw.ts';
import type { NameForm } from '../../names/form.ts';

/** What the reader has unfolded in this view of the page. */
export interface Unfolded {
  showsAll: boolean;
  /** The final checks that the reader has opened ahead of their turn. */
  readonly checks: Set<string>;
}

export const partAt = (key: string | undefined): HTMLElement | undefined => all(`[data-part="${key}"]`)[0];

export const titleOf = (part: Element | undefined): string =>
  part?.querySelector('.guide-title, h3')?.textContent.trim() ?? '';

/** The browser's search still finds what is hidden this way, and style sheets show it on paper. */
const setHidden = (part: Element, isHidden: boolean): void =>
  setAttribute(part, 'hidden', isHidden ? 'until-found' : undefined);

/** The blocks below a part, up to the heading with the id `end`. */
function blocksAfter(part: Element | null | undefined, end: string | undefined): readonly Element[] {
  if (!part || part.matches('.sl-markdown-content')) return [];
  const siblings = [...(part.parentElement?.children ?? [])];
  const below = siblings.slice(siblings.indexOf(part) + 1);
  const at = below.findIndex((block) => block.firstElementChild?.id === end);
  return [...below.slice(0, at < 0 ? undefined : at), ...blocksAfter(part.parentElement, end)];
}

function drawCheck(check: HTMLElement, key: string, state: PartState, form: NameForm): void {
  const answer = state === 'open' || state === 'waiting' ? undefined : form.view.values[key];
  // `CheckFrame.astro` renders a summary line for each answer, with the answer's value in `data-said`.
  for (const line of all('[data-said]', check)) line.toggleAttribute('hidden', line.dataset.said !== answer);
  for (const button of all<HTMLButtonElement>('.guide-answers > button', check))
    setAttribute(button, 'aria-pressed', button.value === answer ? 'true' : undefined);
  for (const body of all('.guide-body', check)) setHidden(body, state === 'waiting');
  showAll('.guide-said > small', answer !== undefined && form.isCarried(key), check);
  showAll('.guide-again', form.view.askedAgain.includes(key), check);
  showAll('.guide-change', state !== 'waiting', check);
  showAll('.guide-unfold', state === 'waiting', check);
}

/** A `ruled-out` item is seen only among all cases. There, it and a `skipped` one still take answers and ticks. */
function itemState(state: PartState, key: string, form: NameForm, unfolded: Unfolded): PartState {
  if (state === 'ruled-out' || (state === 'skipped' && unfolded.showsAll))
    return form.view.values[key] ? 'done' : 'open';
  return state === 'waiting' && unfolded.checks.has(key) ? 'open' : state;
}

function drawPart(part: HTMLElement, own: PartState, form: NameForm, unfolded: Unfolded): void {
  const { part: key = '' } = part.dataset;
  const state = part.matches('.guide-item') ? itemState(own, key, form, unfolded) : own;
  // A fold opens when the answers confirm it. After that, the reader may close it.
  if (part instanceof HTMLDetailsElement && state === 'confirmed' && part.dataset.state !== state)
    part.open = true;
  setAttribute(part, 'data-state', state);
  if (part.matches('.guide-check')) drawCheck(part, key, state, form);
}

/** Returns a function that draws the state. `closing` is the id of the heading that even a Stop leaves in view. */
export function guideDrawer(form: NameForm, unfolded: Unfolded): (state: GuideState) => void {
  let hidden: ReadonlySet<Element> = new Set(all('[data-part][hidden]'));
  return ({ parts, endsAt, hasBegun, isPending }) => {
    const unwanted = new Set(blocksAfter(partAt(endsAt), form.setup.sections?.closing));
    for (const part of all('[data-part]')) {
      const state = parts.get(part.dataset.part ?? '') ?? 'open';
      drawPart(part, state, form, unfolded);
      if (part.matches('.guide-verdict') ? state !== 'confirmed' : state === 'ruled-out') unwanted.add(part);
    }
    for (const controls of all('.guide-cases')) unwanted.delete(controls);
    if (unfolded.showsAll) unwanted.clear();
    for (const part of new Set([...hidden, ...unwanted])) setHidden(part, unwanted.has(part));
    hidden = unwanted;

    // `Confirm.astro` renders a reminder for each answer (`data-option`) to a check (`data-confirms`).
    for (const line of all('[data-confirms]')) {
      const { confirms = '', option } = line.dataset;
      line.toggleAttribute('hidden', parts.get(confirms) !== 'done' || form.view.values[confirms] !== option);
    }
    // A step warns while the check that guards it is open. The build puts that check's key in `data-guard`.
    for (const note of all('[data-guard]'))
      note.toggleAttribute('hidden', parts.get(note.dataset.guard ?? '') !== 'open');
    for (const link of all<HTMLAnchorElement>('.guide-outline a')) {
      const heading = document.getElementById(decodeURIComponent(link.hash.slice(1)));
      const step = heading?.closest<HTMLElement>('.guide-step')?.dataset.part;
      link.parentElement?.toggleAttribute(
        'hidden',
        [...unwanted].some((part) => part.contains(heading)),
      );
      setAttribute(link, 'data-state', parts.get(step ?? ''));
    }
    for (const label of all('[data-verdict] > .guide-label:not([data-own-label])'))
      setText(label, text(hasBegun ? 'verdict.begun' : 'verdict'));
    showAll('.guide-pending', isPending);
    // Paper leaves out the other verdicts only for a reader who has begun to answer here.
    const hasAnswered = [...parts.keys()].some((key) => form.view.values[key] && !form.isCarried(key));
    document.documentElement.toggleAttribute('data-own-case', hasAnswered && !endsAt && !unfolded.showsAll);
  };
}
