/** Adds pages to the print view, where a slide cannot be stepped through. */
import { prefixIds } from './prefix-ids.ts';

const POLL_MS = 100;
const PATIENCE_MS = 120_000;
const LOADING = 'astro-island[ssr], [aria-busy="true"], .course-code:empty';

const pause = () => new Promise((resolve) => setTimeout(resolve, POLL_MS));

/** Inserts a copy before the slide. `name` tells its ids from the original's. */
export function insertCopy(slide: HTMLElement, name: string, title = slide.dataset.title ?? ''): HTMLElement {
  const copy = slide.cloneNode(true) as HTMLElement;
  copy.id = `${slide.id}-${name}`;
  prefixIds(copy, `${copy.id}-`);
  copy.dataset.title = title;
  copy.removeAttribute('aria-labelledby');
  copy.setAttribute('aria-label', title);
  slide.before(copy);
  return copy;
}

/**
 * Puts a page with the open question before a question's slide, which keeps the answer and the notes' last paragraph.
 * A question that does not load in time stays one page.
 */
export async function addQuestionPage(slide: HTMLElement): Promise<void> {
  for (let waited = 0; slide.querySelector(LOADING); waited += POLL_MS) {
    if (waited > PATIENCE_MS) return;
    await pause();
  }
  slide.dataset.revealed = '0';
  await pause();
  insertCopy(slide, 'open').querySelector('.slide-notes > p:last-of-type')?.remove();
  for (const said of slide.querySelectorAll('.slide-notes > p:not(:last-of-type)')) said.remove();
  delete slide.dataset.revealed;
}
