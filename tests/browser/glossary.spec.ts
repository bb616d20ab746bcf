import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { test } from './support/test.ts';

const LESSON = 'dual-node/fencing/';
const DEFINITION = 'mehr als die Hälfte';

const term = (page: Page, id: string) => page.locator('.gloss').filter({ has: page.locator(`#term-${id}`) });
const tip = (page: Page, id: string) => page.locator(`#term-${id}`);

test('a glossary term shows its definition on focus, Escape hides it, and Enter opens the glossary', async ({
  page,
}) => {
  await page.goto(`/${LESSON}`);
  const word = term(page, 'quorum').getByRole('link');
  await expect(tip(page, 'quorum')).toBeHidden();
  await word.focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(tip(page, 'quorum')).toBeVisible();
  await expect(tip(page, 'quorum')).toContainText(DEFINITION);
  await expect(word).toHaveAccessibleDescription(new RegExp(DEFINITION));
  await expectNoViolations(page, { within: '.gloss:focus-within' });
  await page.keyboard.press('Escape');
  await expect(tip(page, 'quorum')).toBeHidden();
  await expect(word).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/glossary/#quorum');
  await expect(page.locator('#quorum')).toBeInViewport();
});

test('a definition opens on hover, stays under the pointer, and is not printed', async ({ page }) => {
  // An island that starts moves the text below it away from the pointer.
  await page.addInitScript(() => Object.assign(IntersectionObserver.prototype, { observe() {} }));
  await page.goto(`/${LESSON}`);
  await term(page, 'quorum').getByRole('link').hover();
  await expect(tip(page, 'quorum')).toBeVisible();
  await tip(page, 'quorum').hover();
  await expect(tip(page, 'quorum')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(tip(page, 'quorum')).toBeHidden();
  await page.getByRole('heading', { level: 1 }).hover();
  await term(page, 'quorum').getByRole('link').hover();
  await expect(tip(page, 'quorum')).toBeVisible();
  await page.getByRole('heading', { level: 1 }).hover();
  await expect(tip(page, 'quorum')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  const word = term(page, 'quorum').getByRole('link');
  await word.focus();
  await expect(word).toHaveCSS('text-decoration-line', 'none');
  await expect(tip(page, 'quorum')).toBeHidden();
});

test('terms stay inline, and their definitions inside a narrow window', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/clustering/quorum/');
  // The terminal's styles must not reach the terms.
  await page.locator('.term-log').first().scrollIntoViewIfNeeded();
  const terms = await page.locator('.gloss:visible').all();
  expect(terms.length).toBeGreaterThan(3);
  for (const one of terms) {
    await expect(one).toHaveCSS('display', 'inline');
    await one.locator('.gloss-word').focus();
    const { x, width } = await one.locator('.gloss-tip').boundingBox();
    expect(x).toBeGreaterThanOrEqual(0);
    expect(x + width).toBeLessThanOrEqual(320);
    await expectNoSidewaysScroll(page);
  }
});
