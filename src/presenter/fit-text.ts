/** Shrinks text until it fits its box. */

const STEP = 0.04;

/** Sets `--fit` on the box, from 1 down to `smallest`. The style sheet multiplies the font size by it. */
function fitText(box: HTMLElement, smallest: number): void {
  for (let fit = 1; ; fit -= STEP) {
    box.style.setProperty('--fit', fit.toFixed(2));
    if (box.scrollHeight <= box.clientHeight + 1 || fit - STEP < smallest) return;
  }
}

/** Below about 15 px, notes scroll instead. */
export function fitNotes(notes: Element): void {
  if (notes instanceof HTMLElement) fitText(notes, 0.64);
}
