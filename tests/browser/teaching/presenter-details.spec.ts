import { expect } from '@playwright/test';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { deckOf, OWN_DECK, printedIds, saveDeck } from '../support/deck.ts';
import { test } from '../support/test.ts';

const LOGO =
  '<svg xmlns="http://www.w3.org/2000/svg" width="900" height="60"><rect width="900" height="60"/></svg>';

/** The slides that show details, and two that show only the logo. */
const SLIDES = ['1', '2-3', 'part-cluster', '7', '15', '16', 'takeaways'].map((name) => `slide-${name}`);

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

test('name, company, contact and logo are entered once, and no slide cuts them', async ({
  page,
  context,
}) => {
  await saveDeck(context, deckOf(SLIDES));
  await page.goto('/presenter/');
  await page.locator('astro-island:not([ssr]) .prep').waitFor();
  const picker = page.locator('.prep [type=file]');
  await picker.setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer: Buffer.from('no image') });
  await expect(page.getByRole('alert')).toContainText('beschädigt');
  await picker.setInputFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(LOGO) });
  await expect(page.getByAltText('Ihr Logo')).toBeVisible();

  await expectNoViolations(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);

  const deck = await context.newPage();
  await deck.goto(`/${OWN_DECK}&view=print`);
  expect(await printedIds(deck)).toEqual(SLIDES);
  const slides = deck.locator('.slide[data-place="page"]');
  await expect(slides.locator('.slide-logo')).toHaveCount(SLIDES.length);
  for (const [name, company, contact] of DETAILS) {
    await page.getByLabel('Ihr Name').fill(name);
    await page.getByLabel('Ihre Firma').fill(company);
    await page.getByLabel('Ihr Kontakt').fill(contact);
    await expect(deck.locator('#slide-1 [data-presenter] > span')).toHaveText([name, company]);
    await expect(deck.locator('#slide-takeaways [data-presenter="contact"] > span')).toHaveText(
      contact.split(' · '),
    );
    await expect(deck.locator('#slide-15')).toContainText(contact.split(' · ')[0]);
    await expect(deck.locator('#slide-2-3')).toContainText(name);
    expect(await deck.evaluate(misplaced)).toEqual([]);
  }
  await page.getByLabel('Ihr Name').clear();
  await page.getByLabel('Ihre Firma').clear();
  await expect(deck.locator('#slide-1 [data-presenter=name]')).toBeEmpty();
});
