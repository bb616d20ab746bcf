/**
 * Keeps the reader's section across a language switch. The anchors of headings are translated, so the link carries the
 * heading's position as well: both languages have the same headings.
 */
import { partInAddress, writePart } from '#widgets/ui/frame/address.ts';
import { formatFragment, parseFragment, withPart } from '#widgets/ui/frame/fragment.ts';

const PART = 'section';
/** The share of the window's height above which a heading counts as reached. */
const READING_LINE = 1 / 3;

/** The headings, and the glossary's entries, which are found by id because their order differs. */
const sections = () => [...document.querySelectorAll('main :is(h2, h3, .entry):not(astro-island *)')];
const isShown = (element: Element) =>
  element.getClientRects().length > 0 && !element.closest('details:not([open])');

export function openAtSection(link: HTMLAnchorElement): void {
  const all = sections();
  const at = all.findLastIndex(
    (one) => isShown(one) && one.getBoundingClientRect().top < innerHeight * READING_LINE,
  );
  const fields = at >= 0 ? { at: String(at), id: all[at]?.id ?? '' } : null;
  link.hash = formatFragment(withPart(parseFragment(link.hash), PART, fields));
  location.assign(link.href);
}

export function showLinkedSection(): void {
  const part = partInAddress(PART);
  if (part.kind !== 'fields') return;
  writePart(PART, null);
  const { at, id = '' } = part.fields;
  const section = document.getElementById(id) ?? sections()[Number(at)];
  section?.closest('details')?.setAttribute('open', '');
  section?.scrollIntoView();
}
