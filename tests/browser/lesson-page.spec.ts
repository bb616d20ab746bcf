/** What every lesson's page does: contents, ending, folds and a widget's menu. */
import { type BrowserContext, expect, type Page } from '@playwright/test';
import { parse } from 'node-html-parser';
import { expectNoSidewaysScroll, expectNoViolations } from './support/accessibility.ts';
import { watchNetwork } from './support/quiet-network.ts';
import { test } from './support/test.ts';
import { chooseWidgetAction, openWidget } from './support/widgets.ts';
import { chooseInMenu } from './support/workbench.ts';

const LESSON = '/en/zfs/pools/';
const DOCK = '.wb[data-layout="dock"]';

/** Serves a lesson with one of its widgets moved into a closed "In depth" section, wherever its author put it. */
async function foldWidget(context: BrowserContext, url: string, selector: string): Promise<void> {
  await context.route(`**${url}`, async (route) => {
    const response = await route.fetch();
    const html = await response.text();
    const [start, end] = parse(html).querySelector(selector)?.closest('astro-island')?.range ?? [];
    if (start === undefined) throw new Error(`${url} has no ${selector}.`);
    const fold = `<details class="in-depth"><summary>Folded</summary>${html.slice(start, end)}</details>`;
    await route.fulfill({ response, body: html.slice(0, start) + fold + html.slice(end) });
  });
}

const scrollToTop = (page: Page, selector: string) =>
  page
    .locator(selector)
    .first()
    .evaluate((element) => element.scrollIntoView());

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });

test('the contents mark the current section and make way for a wide widget and the dock', async ({
  page,
}) => {
  await page.goto(LESSON);
  const contents = page.locator('.on-this-page details');
  const link = contents.getByRole('link', { name: 'Leave compression on' });
  await link.press('Enter');
  await expect(link).toHaveAttribute('aria-current', 'location');
  await expect(link).toBeInViewport();
  await expect(contents).toHaveCSS('opacity', '1');
  await scrollToTop(page, '.widget');
  await expect(contents).toHaveCSS('opacity', '0');
  await link.focus();
  await expect(contents).toHaveCSS('opacity', '1');
  await page.locator('.command-run').first().click();
  await expect(page.locator(DOCK)).toBeVisible();
  await expect(contents).toBeHidden();
});

test('on a phone the contents are one closed line', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto('/zfs/pools/');
  // A code block that scrolls becomes focusable once the page is idle. After a key press or on a busy machine, Chromium
  // may report no idle time until it draws the page again, as it does while a reader moves towards the block.
  const tabIndexAfterFrame = async (block) => {
    await new Promise(requestAnimationFrame);
    return block.getAttribute('tabindex');
  };
  const block = page.locator('pre[data-language=text]').first();
  await expect.poll(() => block.evaluate(tabIndexAfterFrame), { intervals: [100] }).toBe('0');
  const contents = page.getByRole('navigation', { name: 'Auf dieser Seite' });
  expect((await contents.boundingBox())?.height).toBeLessThan(32);
  await contents.locator('summary').press('Enter');
  await expect(contents.getByRole('link').first()).toBeVisible();
  await expectNoSidewaysScroll(page);
  await expectNoViolations(page, { within: '.on-this-page' });
});

test('a lesson offers its lab once, and prints its steps and sources', async ({ page }) => {
  await page.goto(`${LESSON}#lab`);
  await expect(page.locator('.page-end .button-primary')).toBeInViewport();
  await expect(page.locator('main a[href*="/labs/"]:not(footer *):visible')).toHaveCount(1);
  await expect(page.locator('.lab-card')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.page-end')).toBeHidden();
  for (const part of ['.lab-card', '.lab-sheet', '.sources']) await expect(page.locator(part)).toBeVisible();
});

test('a folded widget loads nothing until a link with its settings opens the fold', async ({
  page,
  context,
}) => {
  await foldWidget(context, LESSON, '#shared-blocks-pool');
  const widget = page.locator('#shared-blocks-pool');
  const island = page.locator('astro-island:has(#shared-blocks-pool)');
  const requested: string[] = [];
  page.on('request', (request) => requested.push(request.url()));
  const networkIsQuiet = watchNetwork(page);
  await page.goto(LESSON);
  await scrollToTop(page, '.in-depth:has(#shared-blocks-pool)');
  await networkIsQuiet();
  const script = (await island.getAttribute('component-url')) ?? '';
  expect(requested.filter((one) => one.endsWith(script))).toEqual([]);

  await page.goto('/about/');
  await page.goto(`${LESSON}#?shared-blocks-pool=unknown:1`);
  await expect(widget).toBeInViewport();
  await expect(island).not.toHaveAttribute('ssr');
});

test('a Run button reaches a folded terminal, and the saved run opens the fold again', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await context.addInitScript(() => localStorage.setItem('quorate-terminal', 'plain'));
  const url = '/en/sources/checking-sources/';
  await foldWidget(context, url, '[data-terminal]');
  await page.goto(url);
  await page.locator('[data-live]:not(.in-depth *) .command-run').first().click();
  const log = page.locator('[data-terminal] .term-log');
  await expect(page.locator(`[data-terminal] ${DOCK}`)).toBeVisible();
  await expect(log).toContainText(/# \S/);
  await chooseInMenu(page.locator(DOCK), 'Copy link');
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const other = await context.newPage();
  await other.goto(link);
  await expect(other.locator('[data-terminal] .wb')).toBeInViewport();
  await expect(other.locator('[data-terminal] .term-log')).toContainText(/# \S/);
});

test('a widget’s menu confirms a copied link, and shows it if the browser refuses', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const widget = await openWidget(page, '/en/tools/availability-calculator/', 'calculator');
  await widget.getByRole('textbox', { name: 'Availability' }).fill('99.95');
  await chooseWidgetAction(widget, 'Copy link');
  await expect(widget.getByRole('status').filter({ hasText: 'Link copied' })).toBeVisible();
  await expect(widget.getByRole('button', { name: 'More actions' })).toBeFocused();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/calculator\/#99\.95$/);
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('refused'));
  });
  await chooseWidgetAction(widget, 'Copy link');
  await expect(widget.getByRole('textbox', { name: /Select and copy this link/ })).toHaveValue(/#99\.95$/);
});
