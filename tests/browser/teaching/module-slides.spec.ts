import { expect } from '@playwright/test';
import { WEBINAR_SLIDES } from '#presenter/slides.ts';
import { slideLayout } from '../../release/support/slide-layout.ts';
import { documentAt } from '../support/built-site.ts';
import { currentSlide, deckOf, OWN_DECK, openDeck, saveDeck } from '../support/deck.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';

/** Runs in the page: lists a slide's widgets, pictures and tables that are invisible or overlap its footer. */
function clippedElements(slide: Element): string[] {
  const foot = slide.querySelector('.slide-foot')?.getClientRects()[0]?.top ?? innerHeight;
  return [...slide.querySelectorAll('.slide-body :is(.widget, .wb, figure, table, li)')].flatMap((piece) => {
    if (piece.parentElement?.closest('.widget, .wb, figure')) return [];
    if (piece.closest('.slide-original')) return [];
    const contents = new Range();
    contents.selectNodeContents(piece);
    const hasBox = getComputedStyle(piece).display !== 'contents';
    const { width, bottom } = (hasBox ? piece : contents).getBoundingClientRect();
    const name = `${slide.id}: ${piece.tagName} ${piece.className}`;
    // Lists below a picture are meant for readers of the lesson, so a slide may hide them.
    if (width === 0) return piece.tagName === 'LI' ? [] : [`${name} cannot be seen`];
    return bottom > foot + 1 ? [`${name} reaches ${Math.round(bottom - foot)} px below the sheet`] : [];
  });
}

// The English slides are measured in print. A custom deck shows the slides of all modules with one load.
test('the German slides outside the webinar fit the screen', async ({ page, context }) => {
  const complaints = collectPageErrors(page);
  const ids = documentAt('/presenter/modules/')
    .querySelectorAll('.slide')
    .map(({ id }) => id)
    .filter((id) => !WEBINAR_SLIDES.includes(id));
  await saveDeck(context, deckOf(ids));
  await openDeck(page, `/${OWN_DECK}`);
  await expect(page.getByRole('banner')).toHaveCount(0);
  await expect(currentSlide(page).locator('.slide-sheet')).toBeInViewport({ ratio: 0.999 });
  for (const id of ids) {
    expect(await page.locator(`#${id}[data-place="current"]`).evaluate(clippedElements)).toEqual([]);
    await expect.poll(async () => (await page.evaluate(slideLayout, 'current')).problems, id).toEqual([]);
    await page.keyboard.press('Shift+ArrowRight');
  }
  expect(complaints).toEqual([]);
});
