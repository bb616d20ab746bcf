/**
 * Announces what is new in an element through the shared live region. As a live region of its own, an element with
 * several children is read in pieces, twice or not at all.
 */
import { announce } from './announce.ts';
import { asSentences } from './queue.ts';

const BLOCKS = 'p, div, li, tr, pre, summary, h2, h3, h4';
const SPACED = 'dt, dd, th, td, br, .step-command:not(.is-inline)';
/** `data-unannounced` marks text that can be read but is no news, such as a placeholder. */
const UNSPOKEN =
  '[data-unannounced], [hidden], [aria-hidden="true"], svg, details:not([open]) > :not(summary)';

function textOf(node: Node): string {
  if (node instanceof Text) return node.data.replace(/\s+/g, ' ');
  if (!(node instanceof Element) || node.matches(UNSPOKEN)) return '';
  const gap = node.matches(BLOCKS) ? '\n' : node.matches(SPACED) ? ' ' : '';
  return gap + [...node.childNodes].map(textOf).join('') + gap;
}

/** Whether a screen reader could read the element. A range also works for `display: contents`. */
export function isPerceivable(element: Element | null): boolean {
  if (!element || element.closest('[inert], [aria-hidden="true"]')) return false;
  const range = new Range();
  range.selectNodeContents(element);
  return range.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';
}

const watched = new WeakSet<Element>();

/**
 * From now on, announces each paragraph that appears or changes in the element. It returns no cleanup, because Preact
 * keeps only one per ref function and would call it when the next element mounts.
 */
export function announceChanges(element: Element | null): void {
  if (!element || watched.has(element)) return;
  watched.add(element);
  let known = textOf(element).split('\n');
  const observer = new MutationObserver(() => {
    const paragraphs = textOf(element).split('\n');
    known = known.filter((text) => paragraphs.includes(text));
    announce(element, () => {
      const fresh = asSentences(paragraphs.filter((text) => !known.includes(text)));
      known = paragraphs;
      return fresh && isPerceivable(element) ? fresh : '';
    });
  });
  observer.observe(element, { subtree: true, childList: true, characterData: true });
}

/** Spread this on an element in place of `aria-live`. It also silences the element's own `role="status"`. */
export const announced = { ref: announceChanges, 'aria-live': 'off' } as const;
