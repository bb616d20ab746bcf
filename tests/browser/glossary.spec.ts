import { expect, type Page } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations, LANGUAGES } from './support/accessibility.ts';
import { ERRATUM_COUNT } from './support/content.ts';
import { test } from './support/test.ts';
import { tabTo } from './support/widgets.ts';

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
  await tabTo(page, word);
  await expect(tip(page, 'quorum')).toBeVisible();
  await expect(tip(page, 'quorum')).toContainText(DEFINITION);
  await expect(word).toHaveAccessibleDescription(new RegExp(DEFINITION));
  await expectNoViolations(page);
  await page.keyboard.press('Escape');
  await expect(tip(page, 'quorum')).toBeHidden();
  await expect(word).toBeFocused();
  const hrefs = await page
    .locator('.gloss-word')
    .evaluateAll((links) => links.map((link) => link.getAttribute('href')));
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL('/glossary/#quorum');
  await expect(page.locator('#quorum')).toBeInViewport();
  for (const href of hrefs)
    await expect(page.locator(`[id="${href?.split('#')[1]}"]`), href ?? '').toHaveCount(1);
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

for (const { lang, root } of LANGUAGES) {
  test.describe(`glossary terms in ${lang}`, () => {
    test('keep every definition inside a narrow window', async ({ page }) => {
      await page.setViewportSize({ width: 320, height: 640 });
      await page.goto(root + LESSON);
      const words = page.locator('.gloss-word');
      expect(await words.count()).toBeGreaterThan(5);
      for (const word of await words.all()) {
        await word.focus();
        const box = await word.locator('xpath=following-sibling::span').boundingBox();
        expect(box?.x).toBeGreaterThanOrEqual(0);
        expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(320);
        await expectNoSidewaysScroll(page);
      }
    });
  });
}

test.describe('by touch', () => {
  test.use({ hasTouch: true });

  test('the first tap shows the definition, the second follows the link', async ({ page }) => {
    await page.goto(`/${LESSON}`);
    const word = term(page, 'quorum').getByRole('link');
    await word.tap();
    await expect(tip(page, 'quorum')).toBeVisible();
    await expect(page).toHaveURL(new RegExp(`/${LESSON}$`));
    await word.tap();
    await expect(page).toHaveURL(/\/glossary\/#quorum$/);
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a term shows its definition and leads to the glossary', async ({ page }) => {
    await page.goto(`/en/${LESSON}`);
    await term(page, 'quorum').getByRole('link').focus();
    await expect(tip(page, 'quorum')).toBeVisible();
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/\/en\/glossary\/#quorum$/);
  });
});

test('the errata and the sources link to lessons and to each other', async ({ page }) => {
  for (const { root } of LANGUAGES) {
    await page.goto(`${root}errata/`);
    await expect(page.locator('.erratum')).toHaveCount(ERRATUM_COUNT);
    await page.locator('.sl-markdown-content').locator(`a[href="${root}references/"]`).click();
    await expect(page.locator('.source-list a[href^="https://pve.proxmox.com"]').first()).toBeVisible();
    await page.locator('.source-lessons a').first().click();
    await expect(page.locator('.sl-markdown-content .sources')).toBeVisible();
  }
});

test('marked terms stay inline on a page with a terminal', async ({ page }) => {
  await page.goto('/clustering/quorum/#quorum');
  await page.locator('.term-log').first().scrollIntoViewIfNeeded();
  const displays = await page
    .locator('.gloss')
    .evaluateAll((marks) => marks.map((mark) => getComputedStyle(mark).display));
  expect(displays.length).toBeGreaterThan(1);
  expect(new Set(displays)).toEqual(new Set(['inline']));
});
