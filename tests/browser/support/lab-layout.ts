/** Checks a state of a lab on a phone and on a laptop. */
import { expect, type Page } from '@playwright/test';
import { expectNothingClipped } from './layout.ts';
import { expectFewButtons } from './task-pane.ts';

export const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const BOTH_SIZES = [PHONE, LAPTOP];

/** The height of the guide's row of actions, if no label needs more than two lines. */
const ACTIONS_PX = 52;

const boxOf = async (page: Page, selector: string) => {
  const [box] = await page.locator(selector).evaluateAll((elements) =>
    elements.map((element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      return [left, top, right, bottom].map(Math.round);
    }),
  );
  return box;
};

/**
 * Returns a function that checks the page's state at the given sizes. The row of actions must be in the window's bottom
 * left corner, as in every lab, and it and Next where they were first seen.
 */
export function layoutCheck(page: Page): (state: string, sizes?: typeof BOTH_SIZES) => Promise<void> {
  const places = new Map<string, number[]>();
  const expectSamePlace = (key: string, place: number[] | undefined, message: string) => {
    if (place === undefined) return;
    if (!places.has(key)) places.set(key, place);
    expect.soft(place, `the place of ${key} in ${message}`).toEqual(places.get(key));
  };
  return async (state, sizes = BOTH_SIZES) => {
    const isPaper = (await page.locator('.lab-paper').count()) > 0;
    if (!isPaper) await expect(page.locator('.pic-part').first()).toBeAttached();
    for (const size of sizes) {
      const message = `${state} at ${size.width} px`;
      if (page.viewportSize().width !== size.width) await page.setViewportSize(size);
      // A paper lab is part of an ordinary page, which the learner scrolls.
      if (isPaper)
        await page.locator('.guide').evaluate((taskPane) => taskPane.scrollIntoView({ block: 'end' }));
      await expectNothingClipped(page, message);
      await expect.soft(page.locator('.guide-actions'), message).toBeInViewport({ ratio: 0.99 });
      if (isPaper) continue;
      const row = await boxOf(page, '.guide-actions');
      const [left, top, , bottom] = row;
      const offsets = [left, size.height - bottom, bottom - top - ACTIONS_PX].map(Math.abs);
      expect
        .soft(Math.max(...offsets), `the row of actions in ${message} is at ${row}`)
        .toBeLessThanOrEqual(1);
      expectSamePlace(`the row of actions at ${size.width} px`, row, state);
      expectSamePlace(`Next at ${size.width} px`, await boxOf(page, '.lab-next'), state);
    }
  };
}

/** Also checks that the guide needs no scrolling on a laptop, and that the picture is shown. */
export function buildAClusterCheck(page: Page): ReturnType<typeof layoutCheck> {
  const expectLayout = layoutCheck(page);
  return async (state, sizes) => {
    await expectLayout(state, sizes);
    await expect(page.locator('[data-picture] [data-node]').first()).toBeVisible();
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
