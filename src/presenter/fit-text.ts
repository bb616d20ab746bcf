/** Shrinks text until it fits its box. */

const STEP = 0.04;

/**
 * Lowers the box's `--fit` property from 1 until the text fits or `smallest` is reached. The style sheet multiplies
 * the font size by it.
 */
export function fitText(box: HTMLElement, smallest: number, fitsWidth = false): void {
  for (let fit = 1; ; fit -= STEP) {
    box.style.setProperty('--fit', fit.toFixed(2));
    const isTooWide = fitsWidth && box.scrollWidth > box.clientWidth + 1;
    if ((box.scrollHeight <= box.clientHeight + 1 && !isTooWide) || fit - STEP < smallest) return;
  }
}

/** Shrinks the speaker notes to fit their box, down to about 15 px. Longer notes scroll. */
export function fitNotes(notes: Element): void {
  if (notes instanceof HTMLElement) fitText(notes, 0.64);
}
