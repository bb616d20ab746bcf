/** Checks a state of a lab on a phone and on a laptop. */
import { expect, type Page } from '@playwright/test';
import { expectFewButtons } from './guide.ts';
import { expectNothingClipped } from './layout.ts';

const PATIENT = { timeout: 60_000 };
export const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };

/** Returns a function that checks the page's state at both sizes, and that Next is where it was first seen. */
export function layoutCheck(
  page: Page,
  places = new Map<string, string>(),
): (state: string) => Promise<void> {
  const expectSamePlace = async (key: string, selector: string, message: string) => {
    const [place] = await page.locator(selector).evaluateAll((elements) =>
      elements.map((element) => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        return [left, top, right, bottom].map(Math.round).join(' ');
      }),
    );
    if (place === undefined) return;
    if (!places.has(key)) places.set(key, place);
    expect.soft(place, `the place of ${selector} in ${message}`).toBe(places.get(key));
  };
  return async (state) => {
    const isPaper = (await page.locator('.lab-paper').count()) > 0;
    if (!isPaper) await expect(page.locator('.pic-part').first()).toBeAttached(PATIENT);
    for (const size of [PHONE, LAPTOP]) {
      const message = `${state} at ${size.width} px`;
      await page.setViewportSize(size);
      // A paper lab is part of an ordinary page, which the learner scrolls.
      if (isPaper) await page.locator('.guide').evaluate((guide) => guide.scrollIntoView({ block: 'end' }));
      await expectNothingClipped(page, message);
      await expect.soft(page.locator('.guide-actions'), message).toBeInViewport({ ratio: 0.99 });
      // Before a step is done, the row of actions stands for Next.
      for (const selector of isPaper ? [] : ['.lab-next', '.guide-actions'])
        await expectSamePlace(`${size.width} ${selector}`, selector, message);
    }
  };
}

/** Also checks that the guide needs no scrolling, and that the picture is shown. */
export function firstHourCheck(page: Page): (state: string) => Promise<void> {
  const expectLayout = layoutCheck(page);
  return async (state: string) => {
    await expectLayout(state);
    await expect(page.locator('[data-picture] [data-node]').first()).toBeVisible(PATIENT);
    const hidden = await page
      .locator('.guide-text')
      .evaluate((text) => text.scrollHeight - text.clientHeight);
    expect.soft(hidden, `hidden pixels in ${state}`).toBe(0);
    await expectFewButtons(page);
  };
}

const WORKBENCH = [
  '.guide-task',
  '.guide-actions',
  '.term-entry',
  ':is(.guide-goals, .guide .question) >> nth=0',
  '[data-picture]',
  '[data-pane=timeline]',
];

/** Checks that one screen shows all that a learner needs in Type mode. */
export async function expectWorkbenchInView(page: Page, state: string): Promise<void> {
  for (const part of WORKBENCH) await expect(page.locator(part), state).toBeInViewport({ ratio: 0.99 });
}
