/** The practice page on a phone. Its rules are tested in `tests/unit/course/practice/`. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { button, press } from './support/buttons.ts';
import { test } from './support/test.ts';

test.use({ viewport: { width: 390, height: 844 } });

const formOf = (page: Page) => page.locator('.question-screen form');
const stepsOf = (page: Page) => page.locator('.question-steps [data-reached]');

/** Gives some complete answer by keyboard, probably a wrong one. */
async function answer(page: Page): Promise<void> {
  const form = formOf(page);
  for (const field of await form.locator('input[type="text"]').all()) await field.fill('1');
  for (const [at, list] of (await form.locator('select').all()).entries())
    await list.selectOption({ index: at + 1 });
  const options = form.locator('input[data-digit]');
  if ((await options.count()) > 0) await options.first().press('Space');
  await form.locator('button[type="submit"]').press('Enter');
  await expect(form).toHaveAttribute('data-verdict', /right|wrong/);
  await expect(form.locator('.quiz-actions .button')).toBeFocused();
  await expect(form.locator('[data-event="playing"]')).toHaveCount(0);
}

test('a round of pictures, questions and cards is played by keyboard, and continues after Back and a reload', async ({
  page,
}) => {
  const lessons = Object.fromEntries(['L1.1', 'L1.2', 'L2.1'].map((id) => [id, { at: 1, value: true }]));
  const record = JSON.stringify({ format: 'quorate-record', version: 1, sections: { lessons } });
  await page.goto('/en/practice/');
  await page.evaluate((text) => localStorage.setItem('quorate.record /', text), record);
  await page.reload();
  await expect(page.locator('.practice-start')).toContainText('8 questions on the topics of the tour and');
  await expect(page.locator('.readiness li')).toHaveCount(6);
  await expectNoViolations(page, { within: '.practice', state: 'home' });
  await page.locator('.practice-start .button').press('Enter');

  const result = page.locator('.practice-result');
  let cards = 0;
  for (let step = 1; ; step++) {
    await expect(formOf(page).or(result)).toBeVisible();
    if (await result.isVisible()) break;
    if (step === 2) {
      await page.goBack();
      await press(page, 'Continue the round');
    }
    if (step === 3) await page.reload();
    await expect(stepsOf(page)).toHaveCount(step);
    await expect(formOf(page)).toBeVisible();
    if (await page.locator('form.card').isVisible()) {
      await press(page, 'Show answer');
      await expect(button(page, 'Well')).toBeFocused();
      if (++cards === 1) await expectNoViolations(page, { within: '.practice', state: 'card' });
    } else await answer(page);
    await page.keyboard.press('Enter');
    await expect(result.or(stepsOf(page).nth(step))).toBeAttached();
  }
  expect(cards).toBe(2);
  await expect(result.locator('h2').first()).toHaveText(/^\d of 8$/);
  await expect(result.locator('h2').first()).toBeFocused();
  await expect(result.locator('.button-primary')).toBeInViewport();
  await expectNoViolations(page, { within: '.practice', state: 'result' });
});

test('the link to today’s puzzle opens its question at once, and leads a stranger to the tour', async ({
  page,
}) => {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/en/practice/');
  await expect(page.locator('.practice')).toHaveAttribute('data-ready', 'true');
  await page.getByRole('button', { name: 'Send it to a colleague' }).click();
  await expect(page.locator('.practice-puzzle')).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  await page.goto('about:blank');
  const { promise: scriptsMayLoad, resolve: loadScripts } = Promise.withResolvers<void>();
  await page.route('**/Practice.*', async (route) => {
    await scriptsMayLoad;
    await route.continue();
  });
  await page.goto(link, { waitUntil: 'commit' });
  await expect(page.locator('h1')).toBeVisible();
  await expect(page.locator('.practice-home')).toBeAttached();
  await expect(page.locator('.practice-home')).toBeHidden();
  loadScripts();
  await expect(formOf(page)).toBeVisible();
  await page.unrouteAll({ behavior: 'wait' });
  await answer(page);
  await expect(page.locator('.quiz-actions a')).toHaveAttribute('href', '/en/tour/');

  await page.evaluate(() => {
    location.hash = location.hash.slice(0, -9);
  });
  await expect(page.locator('.practice [role="alert"]')).toContainText('incomplete or damaged');
});

test('each question of a newcomer’s round fits the screen with its picture and button', async ({ page }) => {
  await page.goto('/practice/#?practice=start:1');
  for (let step = 1; step <= 5; step++) {
    await expect(stepsOf(page)).toHaveCount(step);
    const submit = formOf(page).locator('[type="submit"]');
    for (const part of [formOf(page).locator('legend'), submit])
      await expect(part).toBeInViewport({ ratio: 1 });
    const { y: buttonTop } = await submit.boundingBox();
    for (const part of await formOf(page).locator('.picture-ground, .picture-target').all()) {
      const { y, height } = await part.boundingBox();
      expect(y + height).toBeLessThanOrEqual(buttonTop);
    }
    await expectNoSidewaysScroll(page);
    await answer(page);
    await page.keyboard.press('Enter');
  }
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the page says so and links the glossary', async ({ page }) => {
    await page.goto('/practice/');
    await expect(page.locator('.no-script a')).toHaveAttribute('href', '/glossary/');
    await expect(page.locator('.practice')).toBeHidden();
  });
});
