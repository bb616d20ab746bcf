/** Opens and operates slide decks. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { serializeDeck } from '#presenter/custom/deck.ts';
import { courseSlide } from '../../unit/presenter/short-deck.ts';

/** The page that shows the deck of `saveDeck`, below a language's root. */
export const OWN_DECK = 'presenter/modules/?deck=own';

export const currentSlide = (page: Page) => page.locator('.slide[data-place="current"]');

/** The file of a custom deck with these slides of the course. */
export const deckOf = (ids: readonly string[]) => serializeDeck({ slides: ids.map(courseSlide) });

/** Makes a deck file the presenter's only custom deck. */
export async function saveDeck(context: BrowserContext, file: string): Promise<void> {
  await context.addInitScript((text) => {
    if (localStorage.getItem('quorate.presenter.decks')) return;
    localStorage.setItem('quorate.presenter.decks', '["1"]');
    localStorage.setItem('quorate.presenter.decks 1', text);
  }, file);
}

export async function openDeck(page: Page, address: string): Promise<Page> {
  await page.goto(address);
  await expect(page.locator('.stage')).toBeAttached();
  return page;
}

/** Opens the speaker's view in this tab, and returns a second tab with the audience's. */
export async function openBothViews(speaker: Page, address: string): Promise<Page> {
  const [path, anchor = ''] = address.split(/(?=#)/);
  await openDeck(speaker, `${path}&view=speaker${anchor}`);
  return openDeck(await speaker.context().newPage(), `${path}&view=audience${anchor}`);
}

/** Waits until the print view is complete, and returns the ids of its slides in the printed order. */
export async function printedIds(page: Page): Promise<string[]> {
  await expect(page.locator('.print-bar .button')).toBeEnabled();
  return page.locator('.slide').evaluateAll((slides) =>
    slides
      .filter((slide) => slide.checkVisibility())
      .sort((a, b) => Number(a.style.order) - Number(b.style.order))
      .map(({ id }) => id),
  );
}
