import { expect } from '@playwright/test';
import { readSite } from '../../src/site/build/site-files.ts';
import { expectNoViolations } from '../browser/support/accessibility.ts';
import { collectPageErrors } from '../browser/support/page-errors.ts';
import { chooseWidgetAction } from '../browser/support/widgets.ts';
import { test } from './support/servers.ts';

test('copied code shows the calculator on another site, with its settings and its height', async ({
  page,
  context,
  nginx,
  serve,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`${nginx}en/tools/availability-calculator/`);
  const widget = page.locator('astro-island:not([ssr]) .widget');
  const downtime = 'input[id$="-per-year"]';
  await widget.getByRole('textbox').first().fill('99.95');
  await expect(widget.locator(downtime)).toHaveValue(/^4\.38.h$/);
  await chooseWidgetAction(widget, /embed code|Einbettungscode/);
  await expect(widget.locator('.widget-copied')).not.toBeEmpty();
  const code = await page.evaluate(() => navigator.clipboard.readText());

  const host = await serve(() => `<!doctype html><title>Wiki</title><p style="height:800px">Text</p>${code}`);
  const complaints = collectPageErrors(page);
  await page.goto(host.origin);
  const frame = page.frameLocator('iframe');
  await expect(frame.locator(downtime)).toHaveValue(/^4\.38.h$/);
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(frame.locator('.sidebar, header.header')).toHaveCount(0);
  for (const width of [1000, 360]) {
    await page.setViewportSize({ width, height: 700 });
    const gap = () => frame.locator('body').evaluate((body) => Math.abs(body.offsetHeight - innerHeight));
    await expect.poll(gap).toBeLessThanOrEqual(1);
  }
  expect(complaints).toEqual([]);
});

test('every widget with embed code has a bare page that starts', async ({ page, nginx }) => {
  const site = readSite('build/release/kurs');
  const pages = new Set<string>();
  for (const [path, content] of site)
    for (const [, id] of path.endsWith('.html') ? content.toString().matchAll(/ data-embed="([^"]+)"/g) : [])
      pages.add(`${path.startsWith('en/') ? 'en/' : ''}embed/${id}/`);
  expect([...pages].filter((path) => !site.has(`${path}index.html`))).toEqual([]);
  expect(pages.size).toBeGreaterThan(20);

  const complaints = collectPageErrors(page);
  for (const path of [...pages].filter((one) => one.startsWith('en/'))) {
    await page.goto(nginx + path);
    await expect(page.locator('astro-island:not([ssr]) [data-embed]'), path).toHaveCount(1);
    await expect(page.locator('.embed-credit')).toContainText('Stefan Bohn');
  }
  await expectNoViolations(page);
  expect(complaints).toEqual([]);
});
