/** Duplicates slides for the print view, so that a question and its answer get a page each. */

import { keepDetailsFitted } from '../details/show-details.ts';
import { prefixIds } from '../prefix-ids.ts';

const POLL_MS = 100;
const TIMEOUT_MS = 120_000;
const LOADING = 'astro-island[ssr], [aria-busy="true"], .course-code:empty';

const pause = () => new Promise((resolve) => setTimeout(resolve, POLL_MS));

/** Inserts a copy before the slide. `name` keeps the copy's element ids unique. */
export function insertCopy(slide: HTMLElement, name: string, title = slide.dataset.title ?? ''): HTMLElement {
  const copy = slide.cloneNode(true) as HTMLElement;
  copy.id = `${slide.id}-${name}`;
  prefixIds(copy, `${copy.id}-`);
  copy.dataset.title = title;
  copy.removeAttribute('aria-labelledby');
  copy.setAttribute('aria-label', title);
  slide.before(copy);
  // The copy's footer may get less room than the original's.
  for (const frame of copy.querySelectorAll('.slide-frame')) keepDetailsFitted(frame);
  return copy;
}

/** Inserts a copy of a question's slide that hides the answer, and splits the notes. Does nothing if loading times out. */
export async function addQuestionPage(slide: HTMLElement): Promise<void> {
  for (let waited = 0; slide.querySelector(LOADING); waited += POLL_MS) {
    if (waited > TIMEOUT_MS) return;
    await pause();
  }
  slide.dataset.revealed = '0';
  await pause();
  insertCopy(slide, 'open').querySelector('.slide-notes > p:last-of-type')?.remove();
  for (const paragraph of slide.querySelectorAll('.slide-notes > p:not(:last-of-type)')) paragraph.remove();
  delete slide.dataset.revealed;
}
