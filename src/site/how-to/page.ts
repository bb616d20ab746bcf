/** The script of a how-to guide: marks the current step in the outline, and unfolds the page for printing. */
import { markCurrentSection } from '../page/on-this-page.ts';

/** A step can be very short, so it is current only near the top of the window. */
const READING_LINE = 0.16;

const links = [...document.querySelectorAll<HTMLAnchorElement>('.guide-outline a')];
addEventListener('scroll', () => markCurrentSection(links, READING_LINE), { passive: true });

// The style sheet does this too, but only in browsers that know `::details-content`.
addEventListener('beforeprint', () => {
  const folded = document.querySelectorAll<HTMLDetailsElement>('.sl-markdown-content details:not([open])');
  const setOpen = (isOpen: boolean): void => {
    for (const part of folded) part.open = isOpen;
  };
  setOpen(true);
  addEventListener('afterprint', () => setOpen(false), { once: true });
});
