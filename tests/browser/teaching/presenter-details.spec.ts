import { expect } from '@playwright/test';
import { test } from '../support/test.ts';

const LOGO =
  '<svg xmlns="http://www.w3.org/2000/svg" width="900" height="60"><rect width="900" height="60"/></svg>';

const DETAILS = [
  [
    'Dr. Ada Example-Musterfrau',
    'Example Systems for Information Technology Ltd',
    'ada@example.org · +49 30 1234567',
  ],
  ['W'.repeat(150), 'A company with a long name. '.repeat(8), `${'m'.repeat(120)}@example.org`],
] as const;

/** Runs in the page: lists the details and logos that leave their slide or cover other text. */
function misplaced(): string[] {
  const boxOf = (element: Element) => {
    const range = new Range();
    range.selectNodeContents(element);
    return (element.firstChild ? range : element).getBoundingClientRect();
  };
  const shown = '.slide[data-place="page"] :is([data-presenter] > span, .slide-logo)';
  return [...document.querySelectorAll(shown)].flatMap((detail) => {
    const sheet = detail.closest('.slide-sheet');
    if (!sheet) return [];
    const [own, frame] = [boxOf(detail), sheet.getBoundingClientRect()];
    const covers = (other: DOMRect) =>
      Math.min(own.right, other.right) - Math.max(own.left, other.left) > 1 &&
      Math.min(own.bottom, other.bottom) - Math.max(own.top, other.top) > 1;
    const others = [
      ...sheet.querySelectorAll('h2, p:not(.sr-only), li, figcaption, .slide-foot > span, .stage-code svg'),
    ];
    const covered = others.filter(
      (other) => !other.contains(detail) && other.checkVisibility() && covers(boxOf(other)),
    );
    const isOutside = own.left < frame.left || own.right > frame.right || own.bottom > frame.bottom;
    return isOutside || covered.length > 0
      ? [`${detail.closest('.slide')?.id}: ${detail.outerHTML.slice(0, 40)}`]
      : [];
  });
}

test('name, company, contact and logo are entered once, and no deck cuts them', async ({ page, context }) => {
  test.slow();
  await page.goto('/presenter/');
  await page.locator('astro-island:not([ssr]) .prep').waitFor();
  const picker = page.locator('.prep [type=file]');
  await picker.setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer: Buffer.from('no image') });
  await expect(page.getByRole('alert')).toContainText('beschädigt');
  await picker.setInputFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(LOGO) });
  await expect(page.getByAltText('Ihr Logo')).toBeVisible();

  for (const path of ['webinar', 'deck']) {
    const deck = await context.newPage();
    await deck.goto(`/presenter/${path}/?view=print`);
    await deck.locator('.print-bar .button:enabled').waitFor({ timeout: 90_000 });
    const slides = deck.locator('.slide[data-place="page"]');
    await expect(slides.locator('.slide-logo')).toHaveCount(await slides.count());
    for (const [name, company, contact] of DETAILS) {
      await page.getByLabel('Ihr Name').fill(name);
      await page.getByLabel('Ihre Firma').fill(company);
      await page.getByLabel('Ihr Kontakt').fill(contact);
      await expect(deck.locator('#slide-1 [data-presenter] > span')).toHaveText([name, company]);
      await expect(slides.locator('[data-presenter="contact"] > span')).toHaveText(contact.split(' · '));
      expect(await deck.evaluate(misplaced), path).toEqual([]);
    }
    await page.getByLabel('Ihr Name').clear();
    await page.getByLabel('Ihre Firma').clear();
    await expect(deck.locator('#slide-1 [data-presenter]')).toBeEmpty();
    await deck.close();
  }
});

test('the module decks stand behind one entry, which a link selects', async ({ page }) => {
  await page.goto('/en/presenter/?deck=M7');
  await expect(page.getByLabel('Deck', { exact: true })).toHaveValue('module');
  await expect(page.getByLabel('Module', { exact: true })).toHaveValue('M7');
  await page.getByLabel('Module', { exact: true }).selectOption('M2');
  await expect(page.locator('.prep-go a').first()).toHaveAttribute('href', /modules\/.*deck=M2&/);
  await page.getByLabel('Deck', { exact: true }).selectOption('webinar');
  await expect(page.getByLabel('Module', { exact: true })).toBeHidden();
});
