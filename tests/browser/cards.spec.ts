/** The flash cards on their page. Their schedule is tested in `tests/unit/widgets/study/`. */
import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { answerCard } from './support/cards.ts';
import { TERM_COUNT } from './support/content.ts';
import { test } from './support/test.ts';

const WORDS = {
  left: (count: number) => `Heute noch ${count} Karten`,
  done: 'Für heute fertig. Weiter geht es ',
  today: 'heute',
};

const cardsOf = (page: Page) => page.locator('.cards');
const front = (page: Page) => cardsOf(page).locator('button.card-front');
const nextButton = (page: Page) => cardsOf(page).locator('.quiz-actions button');
const term = (page: Page) => cardsOf(page).locator('.card-front :is(.card-term, .card-question)');

test('flash cards are flipped and graded by keyboard, pass axe, and continue after a reload', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('/flash-cards/');
  const cards = cardsOf(page);
  await expect(cards).toContainText(WORDS.left(10));
  const first = await term(page).innerText();
  await expectNoViolations(page, { within: '.cards', state: 'front', bothThemes: false });
  await front(page).focus();
  await page.keyboard.press('Space');
  await expect(cards.locator('.card-back .card-meaning')).toBeVisible();
  const lesson = await cards.locator('.card-back a').getAttribute('href');
  expect((await page.request.get(lesson ?? '')).status()).toBe(200);
  await expect(cards.locator('.card-grades button').first()).toContainText(WORDS.today);
  await expectNoViolations(page, { within: '.cards', state: 'back' });
  await expectNoSidewaysScroll(page);

  // A failed card returns to the end of today's queue.
  await page.keyboard.press('1');
  await expect(front(page)).toBeFocused();
  await expect(cards).toContainText(WORDS.left(10));
  const second = await term(page).innerText();
  expect(second).not.toBe(first);
  await page.keyboard.press('Space');
  await page.keyboard.press('Space');
  await expect(cards).toContainText(WORDS.left(9));
  const third = await term(page).innerText();
  expect([first, second]).not.toContain(third);

  await page.reload();
  await expect(cards).toContainText(WORDS.left(9));
  expect(await term(page).innerText()).toBe(third);
  // The keys follow each other without a pause, so each card must have the focus at once.
  await front(page).focus();
  for (let left = 9; left > 0; left--) {
    await page.keyboard.press('Enter');
    await page.keyboard.press('4');
  }
  await expect(cards.locator('.quiz-score')).toBeFocused();
  await expect(cards.locator('.quiz-score')).toContainText(WORDS.done);
  await expectNoViolations(page, { within: '.cards', state: 'end', bothThemes: false });
  await cards.locator('.cards-table').getByRole('button').click();
  await expect(front(page)).toBeFocused();
  await expect(cards).toContainText(WORDS.left(10));
});

test('missed questions are answered in view and count once, also on the progress page', async ({ page }) => {
  const cards = Object.fromEntries(
    ['M7-Q10@2', 'M0-Q1'].map((key) => [`question/${key.split('@')[0]}`, { at: 1, value: { key, due: 1 } }]),
  );
  const record = JSON.stringify({ format: 'quorate-record', version: 1, sections: { cards } });
  await page.setViewportSize({ width: 390, height: 640 });
  await page.goto('/flash-cards/');
  await page.evaluate((text) => localStorage.setItem('quorate.record /', text), record);
  await page.reload();
  await expect(cardsOf(page)).toContainText(`${WORDS.left(12)} (2 fällig, 10 neu)`);
  // A question that is missed again stays due; one that is answered correctly does not.
  let due = 2;
  for (const _ of Object.keys(cards)) {
    await answerCard(page);
    await expect(cardsOf(page).locator('.question-verdict')).toBeInViewport();
    await expect(nextButton(page)).toBeInViewport();
    await expect(nextButton(page)).toBeFocused();
    if ((await cardsOf(page).locator('.question').getAttribute('data-verdict')) === 'right') due--;
    await nextButton(page).click();
    await expect(cardsOf(page)).toContainText(`${WORDS.left(10 + due)} (${due} fällig, 10 neu)`);
  }
  await page.goto('/progress/');
  await expect(page.locator('[data-total="cards"] strong')).toHaveText(String(due));
  await page.goto('/');
  await expect(page.locator('[data-recap] a')).toHaveText(due === 1 ? /^Eine .* fällig/ : /^2 .* fällig/);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the terms are listed with their explanations', async ({ page }) => {
    await page.goto('/flash-cards/');
    await expect(page.locator('.entry')).toHaveCount(TERM_COUNT);
    await expect(cardsOf(page)).toBeHidden();
  });
});
