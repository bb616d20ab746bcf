/** A trainer keeps several decks, writes slides in Markdown and sets an exercise. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { SHARED_DRILL } from '../../unit/course/exercise/shared-files.ts';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { expectStep } from '../support/demo.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { test } from '../support/test.ts';

const PICTURE =
  '<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40"><rect width="80" height="40"/></svg>';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const current = (page: Page) => page.locator('.slide[data-place="current"]');
const deckNames = (page: Page) => page.getByRole('combobox', { name: 'Deck' }).locator('option');

async function openBuilder(page: Page) {
  await page.goto('/en/presenter/builder/');
  await expect(button(page, 'New text slide')).toBeEnabled();
}

/** Opens the deck that the builder shows in a new tab. */
async function present(builder: Page): Promise<Page> {
  const opened = builder.context().waitForEvent('page');
  await builder.getByRole('link', { name: 'Preview' }).click();
  await expect(current(await opened)).toBeVisible();
  return opened;
}

test('decks are named, copied, imported and deleted, and none replaces another', async ({ page }) => {
  await openBuilder(page);
  await button(page, 'Start from the short talk').click();
  await page.getByRole('textbox', { name: 'Name' }).fill('Day 1');
  await button(page, 'Logo and file').click();
  const download = page.waitForEvent('download');
  await button(page, 'Export as a file').click();
  expect((await download).suggestedFilename()).toBe('quorate-deck-day-1.json');
  const saved = readFileSync(await (await download).path(), 'utf8');
  const first = await present(page);

  await button(page, 'Duplicate').press('Enter');
  await expect(page.getByRole('textbox', { name: 'Name' })).toBeFocused();
  await page.keyboard.type('Day 2');
  const second = await present(page);
  const twin = await present(page);
  await second.keyboard.press('Shift+ArrowRight');
  await expect(current(twin)).not.toHaveId('slide-1');
  await expect(current(first)).toHaveId('slide-1');

  const files = [
    [saved.slice(0, 80), 'damaged or incomplete'],
    [saved.replace('"version":2', '"version":3'), 'newer version'],
    ['{"slides":[]}', 'not a file of this course'],
    [saved, 'already have this deck as “Day 1”'],
    [saved.padEnd(3_000_001), 'larger than 3 MB'],
    [saved.replace('Day 1', 'Day 3'), 'Imported as “Day 3”'],
  ];
  await page.locator('[type=file][accept*=json]').setInputFiles(
    files.map(([text], at) => ({
      name: `${at}.json`,
      mimeType: 'application/json',
      buffer: Buffer.from(text),
    })),
  );
  await expect(page.locator('.builder-messages > p')).toContainText(files.map(([, message]) => message));
  await expect(deckNames(page)).toHaveText(['Day 1', 'Day 2', 'Day 3']);

  await button(page, 'Delete').press('Enter');
  await expectNoViolations(page);
  await button(page, 'Delete the deck').press('Enter');
  await expect(button(page, 'Delete')).toBeFocused();
  await page.reload();
  await expect(deckNames(page)).toHaveText(['Day 1', 'Day 2']);
});

test('a saved deck of a newer version is not overwritten', async ({ page }) => {
  const newer = '{"format":"quorate-deck","version":3}';
  await page.goto('/favicon.svg');
  await page.evaluate((deck) => localStorage.setItem('quorate.presenter.deck', deck), newer);
  await page.goto('/en/presenter/builder/');
  await expect(page.getByRole('alert')).toContainText('newer version');
  await button(page, 'New deck').click();
  await expect(deckNames(page)).toHaveCount(2);
  expect(await page.evaluate(() => localStorage.getItem('quorate.presenter.deck'))).toBe(newer);
});

test('custom slides show a title, Markdown and an exercise, and load nothing from other hosts', async ({
  page,
  context,
}) => {
  const requested: string[] = [];
  await context.route(/example\.org/, (route) => {
    requested.push(route.request().url());
    return route.abort();
  });
  await page.addInitScript((file) => {
    localStorage.setItem('quorate.presenter.exercises', '["dark-node"]');
    localStorage.setItem('quorate.presenter.exercises dark-node', file);
  }, SHARED_DRILL);
  await openBuilder(page);
  await button(page, 'New title slide').click();
  await page.keyboard.type('Our cluster');
  await button(page, 'New text slide').click();
  const body = page.getByRole('textbox', { name: 'Text' });
  const preview = page.locator('.builder-preview');
  await body.fill('Far too much text. '.repeat(200));
  await expect(preview).toContainText('This slide is too full');
  await body.fill(Array.from({ length: 16 }, (_, at) => `- Agenda item ${at + 1}`).join('\n'));
  await expect(preview.locator('.own-body')).toHaveAttribute('data-columns', '2');
  await expect(preview).not.toContainText('This slide is too full');
  await body.fill('- Run `pvecm status`\n  - on **each** node\n\n![Plan](https://example.org/plan.png)');
  await expect(preview).toContainText('Slides load no images from an address');
  await page
    .locator('.builder-panel [type=file]')
    .setInputFiles({ name: 'Network.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(PICTURE) });
  await page.getByLabel('Description of “network”').fill('Two switches');
  await expectNoViolations(page);

  await button(page, 'Exercises').click();
  await expect(page.locator('.builder-exercises').nth(1).locator('small').first()).toHaveText(/^20\smin/);
  await button(page, /^Nothing can be changed/).click();
  await expect(page.getByText('Only this computer can open')).toBeVisible();
  await expectNoViolations(page);
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);

  const talk = await present(page);
  const complaints = collectPageErrors(talk);
  await expect(current(talk).getByRole('heading')).toHaveText('Our cluster');
  await talk.keyboard.press('PageDown');
  await expect(current(talk).locator('li code')).toHaveText('pvecm status');
  await expect(current(talk).locator('li li strong')).toHaveText('each');
  await expect(current(talk).getByAltText('Two switches')).toBeInViewport({ ratio: 0.99 });
  await talk.keyboard.press('PageDown');
  await expect(current(talk).getByRole('img', { name: /^QR code/ })).toBeInViewport({ ratio: 0.99 });
  await expectNoViolations(talk);
  await talk.goto((await current(talk).locator('.own-address a').getAttribute('href')) ?? '');
  await expect(talk.getByText('Restore the quorum').first()).toBeVisible();
  expect([requested, complaints]).toEqual([[], []]);
});

test("a deck made from the webinar template has the webinar's slides, times and reveals", async ({
  page,
}) => {
  const planOf = (talk: Page) =>
    talk.locator('.slide').evaluateAll((slides) =>
      slides
        .map((slide) => [
          slide.querySelector('.slide-foot > span')?.textContent,
          slide.id,
          slide.dataset.reveal,
        ])
        .filter(([number]) => number?.includes(' / '))
        .toSorted(),
    );
  await openBuilder(page);
  await button(page, 'Start from the webinar').click();
  await expect(page.locator('.builder-summary')).toContainText('30 slides · 35:00');
  const copy = await present(page);
  await page.goto('/en/presenter/webinar/?view=solo');
  await expect(current(page)).toBeVisible();
  expect(await planOf(copy)).toEqual(await planOf(page));
  for (const talk of [page, copy]) {
    await talk.evaluate(() => location.assign('#slide-12'));
    await expectStep(talk, 'two-of-two', 'ready');
  }
});
