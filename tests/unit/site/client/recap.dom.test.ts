/** The landing page's practice button, on markup as `WaysIn.astro` gives it. */
import { expect, it, vi } from 'vitest';
import { drawRecap } from '#site/client/recap.ts';
import { progressStore } from '#widgets/ui/progress/store.ts';
import { asAttribute, find, openPage } from './progress-page.ts';

const DAY_MS = 86_400_000;

function button() {
  drawRecap();
  const link = find('[data-practice]');
  return link.hidden ? undefined : [link.textContent, link.hash];
}

it('offers a returning learner the round, and says that it is done from its end until the next day', () => {
  openPage(`<a class="button" href="/en/practice/" data-practice hidden></a>
    <p data-recap="${asAttribute({ lang: 'en', lessons: [] })}" hidden></p>`);
  const offer = [expect.stringMatching(/^Today’s practice/), '#?practice=start:1'];
  expect(button()).toBeUndefined();
  progressStore.set('tour', 'read', true);
  expect(button()).toEqual(offer);
  progressStore.set('practice', 'finished', { atMs: Date.now() });
  expect(button()).toEqual(['Practice: done for today', '']);
  vi.setSystemTime(Date.now() + DAY_MS);
  expect(button()).toEqual(offer);
});
