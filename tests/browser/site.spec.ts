import { expect, type Locator } from '@playwright/test';
import { expectNoViolations } from './support/accessibility.ts';
import { stopReadingTime } from './support/clock.ts';
import { test } from './support/test.ts';

const LESSON = 'availability/formula/';

test('the language switch keeps the page, the section and the settings in the link', async ({ page }) => {
  await page.goto('/en/clustering/quorum/#?unknown=a:1');
  await page.getByRole('link', { name: 'Deutsch' }).first().click();
  await expect(page).toHaveURL('/clustering/quorum/#?unknown=a:1');
  // Wait for the page's script, which adds the settings to the link.
  await page.waitForLoadState('domcontentloaded');
  await page.locator('#eine-dritte-stimme-entscheidet').evaluate((heading) => heading.scrollIntoView());
  await page.getByRole('link', { name: 'English' }).first().click();
  await expect(page.locator('#a-third-vote-decides')).toBeInViewport();
  await expect(page).toHaveURL('/en/clustering/quorum/#?unknown=a:1');
});

test('a link to a heading keeps a widget’s settings, and scrolls there', async ({ page }) => {
  await page.goto(`/${LESSON}#?unknown=a:1`);
  await page.locator('.on-this-page a').nth(1).click();
  await expect(page).toHaveURL(/#[^?]+\?unknown=a:1$/);
  const id = await page.locator('.sl-markdown-content h2').last().getAttribute('id');
  await page.goto('/about/');
  await page.goto(`/${LESSON}#${id}?unknown=a:1`);
  await expect(page.locator(`[id="${id}"]`)).toBeInViewport();
});

test('a read lesson shows in the sidebar and on the map, leads on into the core, and can be deleted', async ({
  page,
}) => {
  await stopReadingTime(page);
  await page.goto(`/${LESSON}`);
  await expect(page.locator('.agenda [data-lesson="L2.1"] .read-mark')).toBeHidden();
  await page.locator('[data-mark-read] button').click();
  await expect(page.locator('[data-done]')).toContainText('als gelesen vermerkt');
  await expect(page.locator('.agenda [data-lesson="L2.1"] .read-mark')).toBeVisible();
  await page.goto('/en/course/');
  await expect(page.locator('.map [href$="/formula/"] .read-mark')).toBeVisible();
  await expect(page.locator('a[data-next-step]')).toHaveAttribute(
    'href',
    '/en/clustering/what-a-cluster-is/',
  );
  await page.goto('/about/');
  await expect(page.locator('[data-core]')).toHaveText(/^1 von \d+/);
  await page.getByRole('button', { name: 'Alles löschen' }).click();
  await page.getByRole('button', { name: 'Endgültig löschen' }).click();
  await expect(page.locator('[data-core]')).toHaveText(/^\d+ Lektionen/);
});

/** The index of a question's right option. */
const rightOptionOf = (check: Locator): Promise<number> =>
  check
    .locator('script')
    .evaluate(({ textContent }) => JSON.parse(textContent).options.findIndex(({ right }) => right));

test('a lesson’s question gives feedback at once, from the keyboard, in a live region', async ({ page }) => {
  await page.goto(`/${LESSON}`);
  const check = page
    .locator('quorate-check')
    .filter({ has: page.getByRole('radio') })
    .first();
  await check.getByRole('radio').first().focus();
  await page.keyboard.press('Enter');
  await expect(check.getByRole('status')).toContainText('Wählen Sie zuerst eine Antwort');
  const right = await rightOptionOf(check);
  await check.locator(`input[value="${right}"]`).focus();
  await page.keyboard.press('Space');
  await page.keyboard.press('Enter');
  await expect(check.getByRole('status')).toContainText('Richtig.');
  await check.locator(`input:not([value="${right}"])`).first().check();
  await expect(check.getByRole('status')).toBeEmpty();
  await check.getByRole('button').click();
  await expect(check.getByRole('status')).toContainText('Nicht ganz.');
  await expect(check.locator('.answer-card:has(:checked)')).toContainText('Ihre Wahl, falsch:');
  await expect(check.locator(`.answer-card:has([value="${right}"])`)).toContainText('Richtige Antwort:');
  await expect(check.locator('.answer-why:visible')).toHaveCount(2);
  await expectNoViolations(page, { within: 'quorate-check[data-verdict]' });
  await check.locator(':checked').press('ArrowDown');
  await expect(check.getByRole('status')).toBeEmpty();
  await expect(check.locator('.answer-why:visible')).toHaveCount(0);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a lesson has its formulas, definitions, solutions, language switch and agenda', async ({ page }) => {
    await page.goto(`/${LESSON}`);
    await expect(page.locator('.katex').first()).toBeVisible();
    await page.locator('.gloss-word').first().focus();
    await expect(page.locator('.gloss-tip').first()).toBeVisible();
    const check = page.locator('quorate-check').first();
    await check.getByRole('button').click();
    await expect(page).toHaveURL(/-solution$/);
    await expect(check.locator('details > :target')).toBeVisible();
    await page.getByRole('link', { name: 'English' }).first().click();
    await expect(page).toHaveURL(new RegExp(`/en/${LESSON}`));

    await page.goto('/en/zfs/checksums/');
    const sidebar = page.locator('.agenda');
    const deeper = sidebar.getByRole('link', { name: 'ZFS in a power cut' });
    await expect(sidebar).toContainText(/\d+ lessons · \d+\smin/);
    await expect(deeper).toBeHidden();
    await sidebar.locator('.sidebar-module[open] summary', { hasText: 'Go deeper' }).press('Enter');
    await deeper.click();
    await expect(sidebar.locator('[aria-current]')).toHaveText(/ZFS in a power cut/);
    await expect(deeper).toBeVisible();
  });
});
