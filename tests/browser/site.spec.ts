import { expect, type Locator, type Page } from '@playwright/test';
import { COURSE, lessonSlug } from '../../src/site/course/course-map.ts';
import { expectNoViolations } from './support/accessibility.ts';
import { collectPageErrors } from './support/page-errors.ts';
import { watchNetwork } from './support/quiet-network.ts';
import { test } from './support/test.ts';

const LESSON = 'availability/formula/';

test('the language switch keeps the page and the settings in the link', async ({ page }) => {
  await page.goto(`/${LESSON}#?unknown=a:1`);
  await page.getByRole('link', { name: 'English' }).first().click();
  await expect(page).toHaveURL(new RegExp(`/en/${LESSON}#\\?unknown=a:1$`));
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  // Wait for the page's script, which adds the settings to the link.
  await page.waitForLoadState('domcontentloaded');
  await page.getByRole('link', { name: 'Deutsch' }).first().click();
  await expect(page).toHaveURL(new RegExp(`[^n]/${LESSON}#\\?unknown=a:1$`));
});

test('the language switch keeps the section', async ({ page }) => {
  await page.goto('/clustering/quorum/#?unknown=a:1');
  await page.locator('#eine-dritte-stimme-entscheidet').evaluate((heading) => heading.scrollIntoView());
  await page.getByRole('link', { name: 'English' }).first().click();
  await expect(page.locator('#a-third-vote-decides')).toBeInViewport();
  await expect(page).toHaveURL(/\/en\/clustering\/quorum\/#\?unknown=a:1$/);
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

test.describe('reading progress', () => {
  const mark = (page: Page) => page.locator('[data-mark-read] button');

  test('can be undone, shows in the sidebar and on the map, leads on into the core, and can be deleted', async ({
    page,
  }) => {
    await page.goto(`/${LESSON}`);
    await mark(page).click();
    await mark(page).click();
    await expect(page.locator('.agenda [data-lesson="L2.1"] .read-mark')).toBeHidden();
    await mark(page).click();
    await expect(page.locator('.agenda [data-lesson="L2.1"] .read-mark')).toBeVisible();
    await page.goto('/');
    await expect(page.locator('a[data-next-step]')).toHaveAttribute('href', '/clustering/what-a-cluster-is/');
    await page.goto('/en/course/');
    await expect(page.locator('.map-part [href$="/formula/"] .read-mark')).toBeVisible();
    await page.goto('/about/');
    await page.getByRole('button', { name: 'Alles löschen' }).click();
    await page.getByRole('button', { name: 'Endgültig löschen' }).click();
    await page.goto('/');
    await expect(page.locator('.site-progress .num')).toBeEmpty();
  });

  test('marks a lesson as read once its end has been in view for a while, but not immediately', async ({
    page,
  }) => {
    await page.clock.install();
    await page.goto(`/${LESSON}`);
    await mark(page).scrollIntoViewIfNeeded();
    await expect(mark(page)).toBeInViewport();
    await page.clock.runFor(5_000);
    await expect(page.locator('[data-done]')).toBeEmpty();
    await page.clock.runFor(20_000);
    await expect(page.locator('[data-done]')).toContainText('als gelesen vermerkt');
  });

  for (const stored of ['{"version":1,"re', '42']) {
    test(`shows a notice once when storage holds the damaged value ${stored}`, async ({ page }) => {
      const complaints = collectPageErrors(page);
      await page.goto('/about/');
      await page.evaluate((text) => localStorage.setItem('quorate.progress', text), stored);
      await page.goto('/');
      await expect(page.getByText('Fortschritts war beschädigt')).toBeVisible();
      await page.reload();
      await expect(page.getByText('Fortschritts war beschädigt')).toBeHidden();
      expect(complaints).toEqual([]);
    });
  }
});

/** Reads a check question's solution: the index of the right option, or the expected number. */
function solutionOf(check: Locator): Promise<{ right: number; value: number }> {
  return check.evaluate((element) => {
    const { options = [], value = Number.NaN } = JSON.parse(
      element.querySelector('script')?.textContent ?? '{}',
    );
    return { right: options.findIndex((option: { right: boolean }) => option.right), value };
  });
}

test.describe('check questions', () => {
  test('give feedback at once, from the keyboard, in a live region', async ({ page }) => {
    await page.goto(`/${LESSON}`);
    const check = page
      .locator('quorate-check')
      .filter({ has: page.getByRole('radio') })
      .first();
    await check.getByRole('radio').first().focus();
    await page.keyboard.press('Enter');
    await expect(check.getByRole('status')).toContainText('Wählen Sie zuerst eine Antwort');
    const { right } = await solutionOf(check);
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
    await expectNoViolations(page);
    await check.locator(':checked').press('ArrowDown');
    await expect(check.getByRole('status')).toBeEmpty();
    await expect(check.locator('.answer-why:visible')).toHaveCount(0);
  });

  test('accept numbers in either notation and explain invalid input', async ({ page }) => {
    await page.goto('/stages/same-faults/');
    const check = page
      .locator('quorate-check')
      .filter({ has: page.getByRole('textbox') })
      .first();
    const field = check.getByRole('textbox');
    const answer = String((await solutionOf(check)).value);
    for (const typed of [answer, answer.replace('.', ',')]) {
      await field.fill(typed);
      await field.press('Enter');
      await expect(check.getByRole('status')).toContainText('Richtig.');
    }
    await field.fill('viel');
    await field.press('Enter');
    await expect(check.getByRole('status')).toContainText('Das ist keine Zahl');
    await field.fill('0');
    await field.press('Enter');
    await expect(check.getByRole('status')).toContainText('Ihr Wert ist zu niedrig.');
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('text, formulas, agenda, language switch and solutions are available', async ({ page }) => {
    await page.goto(`/${LESSON}`);
    await expect(page.locator('.katex').first()).toBeVisible();
    await expect(page.locator('.agenda')).toBeVisible();
    const check = page.locator('quorate-check').first();
    await check.getByRole('button').click();
    await expect(page).toHaveURL(/-solution$/);
    await expect(check.locator('details > :target')).toBeVisible();
    await page.getByRole('link', { name: 'English' }).first().click();
    await expect(page).toHaveURL(new RegExp(`/en/${LESSON}`));
  });
});

test('the search finds a lesson by keyboard, and loads only on demand', async ({ page }) => {
  const complaints = collectPageErrors(page);
  const fetched: string[] = [];
  const networkIsQuiet = watchNetwork(page);
  page.on('request', (request) => fetched.push(request.url()));
  await page.goto('/');
  await networkIsQuiet();
  expect(fetched.filter((url) => /search(-results|\.json)/.test(url))).toEqual([]);
  await page.keyboard.press('Control+k');
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('searchbox')).toBeFocused();
  await page.keyboard.type('Verfügbarkeit');
  await expect(dialog.getByRole('status')).toContainText('Seiten gefunden zu „Verfügbarkeit“', {
    timeout: 15_000,
  });
  await expectNoViolations(page);
  await page.keyboard.press('Enter');
  await expect(dialog).toBeVisible();
  await dialog.getByRole('link').first().focus();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/availability/);
  expect(complaints).toEqual([]);
});

test('the search says when nothing or little fits, separates the words of an excerpt, and closes', async ({
  page,
}) => {
  await page.goto('/en/');
  await page.getByRole('button', { name: 'Search' }).click();
  const dialog = page.getByRole('dialog');
  for (const word of ['xyzzy', 'kubernetes']) {
    await dialog.getByRole('searchbox').fill(word);
    await expect(dialog.getByRole('status')).toContainText(`Nothing found for “${word}”`, {
      timeout: 15_000,
    });
    await expect(dialog.getByRole('listitem')).toHaveCount(0);
  }
  await dialog.getByRole('searchbox').fill('Kubernetes snapshots');
  await expect(dialog.getByRole('status')).toContainText('No good match', { timeout: 15_000 });
  await expect(dialog.getByRole('listitem').first()).toContainText('partial match');
  await expect(dialog.getByRole('listitem').filter({ hasNotText: 'partial match' })).toHaveCount(0);
  await dialog.getByRole('searchbox').fill('schedule-now');
  const sheet = page.getByRole('dialog').getByRole('listitem').filter({ hasText: 'Cheat sheet' });
  await expect(sheet).toContainText('pvesr schedule-now {JOB} Replicate now', { timeout: 15_000 });
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(dialog).toBeHidden();
});

test('the end of a lesson leads to the next one', async ({ page }) => {
  const written = COURSE.flatMap((module) => module.lessons.map((lesson) => lessonSlug(module, lesson)));
  await page.goto(`/${LESSON}`);
  await page.locator('a[data-next-step]').click();
  const here = new URL(page.url()).pathname.replace(/^\/|\/$/g, '');
  expect(written.indexOf(here)).toBe(written.indexOf('availability/formula') + 1);
});
