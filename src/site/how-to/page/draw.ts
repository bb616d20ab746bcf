/**
 * Shows a guide's state (`course/how-to/state.ts`) in the built page, for `index.ts`: it folds, hides and labels the
 * parts. It also applies what the reader has unfolded, which is not stored. It depends on this markup:
 * - `data-part`, the key of a part: `ProbeFrame`, `GuideStep`, `If`, `Verdict` and `Stop`. It gets `data-state`.
 * - `.guide-item`, with `.guide-said` and `.guide-subject`: `GuideStep` (`.guide-step`) and `ProbeFrame`
 *   (`.guide-check`), which also has all that `drawProbe` uses.
 * - `.guide-verdict`, `data-verdict` and `.guide-label`: `Verdict` and `Stop`.
 * - `.guide-cases` and `.guide-pending`: `GuideCases`. `.guide-outline`: `Overview`.
 * - `data-confirms` and `data-option`: `Confirm`. `data-guard`: `build/guide-source.ts`.
 */
import { itemsOf, probesOf, stepsOf } from '#course/how-to/outline.ts';
import type { GuideState, PartState } from '#course/how-to/state.ts';
import { isInVerification, namesAbout } from '#course/how-to/subject.ts';
import { all, setAttribute, setText, showAll } from '../entries/dom.ts';
import { labelOf, text } from '../entries/draw.ts';
import type { NameForm } from '../entries/form.ts';

/** What the reader has unfolded since the page was loaded. */
export interface Unfolded {
  showsAll: boolean;
  /** The verification's probes that the reader has opened ahead of their turn. */
  readonly probes: Set<string>;
}

export const partAt = (key: string | undefined): HTMLElement | undefined => all(`[data-part="${key}"]`)[0];

export const titleOf = (part: Element | undefined): string =>
  part?.querySelector('.guide-title, h3')?.textContent.trim() ?? '';

/** The browser's search still finds what is hidden this way, and style sheets show it in print. */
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

/** Names the guest, node, pool or disk that a probe or step is about, as far as its entries are valid. */
function drawSubject(part: HTMLElement, key: string, form: NameForm): void {
  const { setup, view } = form;
  const item = itemsOf(setup).find((one) => one.key === key);
  const line = (item && !isInVerification(setup, item) ? namesAbout(setup, key, view.values[key]) : [])
    .filter((name) => typeof view.subject[name] === 'string' && !form.isOutdated(name))
    .map((name) => `${labelOf(name)}: ${view.subject[name]}`)
    .join(' · ');
  for (const label of all(':scope > :is(.guide-body, .guide-said) > .guide-subject', part)) {
    setText(label, line);
    label.toggleAttribute('hidden', !line);
  }
}

/** Steps that were ticked for all guests, before the probes about this one, do not outdate its verdict. */
function isVerdictOutdated({ setup, view }: NameForm, { parts }: GuideState): boolean {
  const orderOf = (items: readonly { key: string }[]) =>
    items.flatMap(({ key }) => (parts.get(key) === 'done' ? (view.entries[key]?.at ?? []) : []));
  const answers = orderOf(probesOf(setup).filter(({ about }) => about));
  return orderOf(stepsOf(setup)).some((at) => answers.length === 0 || at >= Math.min(...answers));
}

function drawProbe(probe: HTMLElement, key: string, state: PartState, form: NameForm): void {
  const answer = state === 'open' || state === 'waiting' ? undefined : form.view.values[key];
  // `ProbeFrame.astro` renders a summary line for each answer, with the answer's value in `data-said`.
  for (const line of all('[data-said]', probe)) line.toggleAttribute('hidden', line.dataset.said !== answer);
  for (const button of all<HTMLButtonElement>('.guide-answers > button', probe))
    setAttribute(button, 'aria-pressed', button.value === answer ? 'true' : undefined);
  for (const body of all('.guide-body', probe)) setHidden(body, state === 'waiting');
  showAll('.guide-carried', answer !== undefined && form.isCarried(key), probe);
  const isReopened = form.view.reopened.includes(key);
  const isAskedAgain = isReopened || form.view.askedAgain.includes(key);
  if (isAskedAgain) setText(all('.guide-again', probe)[0], text(isReopened ? 'again.subject' : 'again'));
  showAll('.guide-again', isAskedAgain, probe);
  showAll('.guide-change', state !== 'waiting', probe);
  showAll('.guide-unfold', state === 'waiting', probe);
}

/** A `ruled-out` item is seen only among all cases. There, it and a `skipped` one still take answers and ticks. */
function itemState(state: PartState, key: string, form: NameForm, unfolded: Unfolded): PartState {
  if (state === 'ruled-out' || (state === 'skipped' && unfolded.showsAll))
    return form.view.values[key] ? 'done' : 'open';
  return state === 'waiting' && unfolded.probes.has(key) ? 'open' : state;
}

function drawPart(part: HTMLElement, own: PartState, form: NameForm, unfolded: Unfolded): void {
  const { part: key = '' } = part.dataset;
  const state = part.matches('.guide-item') ? itemState(own, key, form, unfolded) : own;
  // A fold opens when the answers confirm it. After that, the reader may close it.
  if (part instanceof HTMLDetailsElement && state === 'confirmed' && part.dataset.state !== state)
    part.open = true;
  setAttribute(part, 'data-state', state);
  if (part.matches('.guide-check')) drawProbe(part, key, state, form);
  if (part.matches('.guide-item')) drawSubject(part, key, form);
}

/** Returns a function that draws the state. `closing` is the id of the heading that even a Stop leaves in view. */
export function guideDrawer(form: NameForm, unfolded: Unfolded): (state: GuideState) => void {
  let hidden: ReadonlySet<Element> = new Set(all('[data-part][hidden]'));
  return (guide) => {
    const { parts, endsAt, isPending } = guide;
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

    // Each answer (`data-option`) to a probe (`data-confirms`) has its own reminder.
    for (const line of all('[data-confirms]')) {
      const { confirms = '', option } = line.dataset;
      line.toggleAttribute('hidden', parts.get(confirms) !== 'done' || form.view.values[confirms] !== option);
    }
    // A step warns while the probe that guards it is open. `data-guard` is that probe's key.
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
    const verdictLabel = text(isVerdictOutdated(form, guide) ? 'verdict.begun' : 'verdict');
    for (const label of all('[data-verdict] > .guide-label:not([data-own-label])'))
      setText(label, verdictLabel);
    showAll('.guide-pending', isPending);
    // A printout leaves out the other verdicts only for a reader who has begun to answer here.
    const hasAnswered = [...parts.keys()].some((key) => form.view.values[key] && !form.isCarried(key));
    document.documentElement.toggleAttribute('data-own-case', hasAnswered && !endsAt && !unfolded.showsAll);
  };
}
