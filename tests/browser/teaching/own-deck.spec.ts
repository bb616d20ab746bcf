/** A presenter builds a deck, takes it to another browser and presents it on an intranet address without TLS. */
import { readFileSync } from 'node:fs';
import { expect, type Page, test } from '@playwright/test';
import { INTRANET_HOST } from '../../../tools/browser/chromium.ts';
import { expectNoSidewaysScroll, expectNoViolations } from '../support/accessibility.ts';
import { expectStep, finishStep } from '../support/demo.ts';
import { collectPageErrors } from '../support/page-errors.ts';
import { printedIds } from '../support/print-view.ts';
import { chooseInMenu, expectPictureReady } from '../support/workbench.ts';

const MARKUP = '<img src=x onerror="document.title=1"><b>bold</b>';
const LOGO = `<svg xmlns="http://www.w3.org/2000/svg" width="80" height="40" onload="top.document.title=1"><rect width="80" height="40"/></svg>`;

test.use({
  actionTimeout: 30_000,
  viewport: { width: 1280, height: 720 },
});

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });
const current = (page: Page) => page.locator('.slide[data-place="current"]');

async function recordFailover(page: Page) {
  await button(page, 'Record a demo').click();
  await page.getByRole('link', { name: 'Open the sandbox' }).click();
  const terminal = page.locator('[data-pane="terminal"]');
  await expectPictureReady(page);
  await terminal.getByRole('tab', { name: 'PMX2' }).click();
  await terminal.getByRole('textbox').fill('qm lsit');
  await page.keyboard.press('Enter');
  await expect(terminal).toContainText('unknown command');
  await page.getByLabel('Speed').selectOption('60');
  await button(page, 'Cut power: PMX1').click();
  await expect(button(page, 'PMX2, VM 100: running')).toBeVisible({ timeout: 45_000 });
  await terminal.getByRole('textbox').fill('qm status 100');
  await page.keyboard.press('Enter');
  await expect(terminal).toContainText('status: running');
  await chooseInMenu(page, 'Add to my deck as a demo');
}

async function buildDeck(page: Page): Promise<Buffer> {
  await page.goto('/en/presenter/builder/');
  await page.getByRole('checkbox', { name: /^Quorum: more than half/ }).check();
  await page.locator('.builder-open').click();
  await page.getByRole('textbox', { name: 'Notes' }).fill('My own notes');
  await button(page, 'New text slide').click();
  await page.keyboard.type('Welcome');
  await page.getByRole('textbox', { name: 'Text' }).fill(`- First\n- ${MARKUP}`);
  await page.getByLabel('Reveal the list').check();
  await button(page, 'Move up: Welcome').press('Enter');
  await expect(button(page, 'Move up: Welcome')).toBeFocused();
  await expect(page.locator('.builder-summary')).toContainText('2 slides');
  await expectNoViolations(page);

  await recordFailover(page);
  await button(page, /^Remove: Step 1/).click({ timeout: 45_000 });
  await page.getByLabel('Caption').first().fill(MARKUP);
  await page.getByLabel('Then wait').first().fill('5 s');
  await button(page, 'Check the demo').click();
  await expect(page.locator('.builder-check')).toContainText('Step 2 (“qm status 100”) ends with exit code');
  await expectNoViolations(page);
  await page.getByLabel('Then wait').first().fill('5:00');

  await button(page, 'Quiz questions').click();
  await page.locator('.builder-questions').getByRole('checkbox').first().check();
  await button(page, 'Logo and file').click();
  const download = page.waitForEvent('download');
  await button(page, 'Export as a file').click();
  await page.setViewportSize({ width: 320, height: 640 });
  await expectNoSidewaysScroll(page);
  return readFileSync(await (await download).path());
}

test('a custom deck is built, exported, imported and presented with a clicker on plain http', async ({
  page,
  browser,
  baseURL,
}) => {
  test.slow();
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  const file = await buildDeck(page);
  await page.close();

  const context = await browser.newContext({
    baseURL: baseURL?.replace(/localhost|127\.0\.0\.1/, INTRANET_HOST),
  });
  const preparation = await context.newPage();
  await preparation.goto('/en/presenter/builder/');
  await preparation.locator('.builder-library li').first().waitFor();
  await button(preparation, 'Logo and file').click();
  await preparation
    .locator('[type=file][accept*=json]')
    .setInputFiles({ name: 'deck.json', mimeType: 'application/json', buffer: file });
  await expect(preparation.locator('.builder-summary')).toContainText('4 slides');
  await preparation.getByRole('link', { name: 'Present', exact: true }).click();
  await button(preparation, 'Check your demos').click();
  await expect(preparation.getByText('Every step ends as recorded.')).toBeVisible({ timeout: 45_000 });
  const chooser = preparation.waitForEvent('filechooser');
  await button(preparation, 'Choose a logo').click();
  await (await chooser).setFiles({ name: 'logo.svg', mimeType: 'image/svg+xml', buffer: Buffer.from(LOGO) });
  await expect(preparation.getByAltText('Your logo')).toBeVisible();
  await preparation.getByLabel('Public address').fill('example.org/course');
  const open = async (name: string) => {
    const opened = context.waitForEvent('page');
    await preparation.getByRole('link', { name }).click();
    await expect(current(await opened)).toContainText('Welcome');
    return opened;
  };
  const speaker = await open('Open the speaker view');
  const audience = await open('Open the audience view');
  await expect(speaker).toHaveTitle(/^Speaker, with notes: Welcome/);
  await expect(audience).toHaveTitle(/^Audience: Welcome/);
  const complaints = collectPageErrors(audience);
  expect(await audience.evaluate(() => isSecureContext)).toBe(false);

  await expect(current(audience).getByText(MARKUP)).toBeHidden();
  await speaker.keyboard.press('PageDown');
  await expect(current(audience).getByText(MARKUP)).toBeVisible();
  await expect(current(audience).locator('.slide-logo')).toBeInViewport({ ratio: 1 });
  await speaker.keyboard.press('PageDown');
  await expect(current(speaker).locator('.slide-notes')).toHaveText('My own notes');
  await expect(current(audience).locator('.slide-foot')).toContainText('2 / 4');
  await expect(audience).toHaveURL(/#slide-l1-3/);

  // Skips the steps of the slide's widget.
  await speaker.keyboard.press('Shift+ArrowRight');
  await expectStep(speaker, 'step-1', 'ready');
  await expectStep(audience, 'step-1', 'ready');
  await expect(current(audience).locator('.demo-caption')).toHaveText(MARKUP);
  await expect(current(audience).locator('.slide-logo')).toBeInViewport({ ratio: 1 });
  await finishStep(speaker, 'PageDown');
  await expect(button(audience, 'PMX2, VM 100: running')).toBeVisible();
  await expect(speaker.locator('.slide-demo-next')).toContainText('qm status 100');
  await button(speaker, 'Cut power: PMX2').click();
  await expect(button(audience, 'Turn on: PMX2')).toBeVisible();
  await speaker.keyboard.press('F8');
  await expectStep(speaker, 'step-1', 'done');
  await finishStep(speaker, 'PageDown');
  await expect(current(audience).locator('.xterm-rows')).toContainText('status: running');
  await button(speaker, 'Copy link for the audience').click();
  await preparation.getByLabel('Your contact').press('ControlOrMeta+v');
  await expect(preparation.getByLabel('Your contact')).toHaveValue(
    /^https:\/\/example\.org\/course\/en\/sandbox\/#.*run:/,
  );

  await speaker.keyboard.press('PageDown');
  await expect(current(audience).locator('.own-question')).toBeVisible();
  await expect(current(audience).locator('.own-answer')).toBeHidden();
  await speaker.keyboard.press('PageDown');
  await expect(current(audience).locator('.own-answer')).toBeInViewport({ ratio: 1 });
  await expectNoViolations(speaker);
  expect(await audience.title()).not.toBe('1');
  expect(complaints).toEqual([]);
  await context.close();
});

test('the chosen deck prints one slide a page', async ({ page }) => {
  await page.goto('/en/presenter/deck/?view=print&deck=short');
  const slides = (await printedIds(page)).length;
  const stills = await page.locator('[data-still]').count();
  // The stills take the place of the demo's slide.
  expect(slides).toBe(
    (await page.locator('.slide[data-short-seconds]:not([data-still])').count()) - 1 + stills,
  );
  const pdf = await page.pdf({ preferCSSPageSize: true });
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(slides);
});
