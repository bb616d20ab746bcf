import { expect } from '@playwright/test';
import { readSite } from '#site/build/site-files.ts';
import { resumePageClock, stopPageClock } from '../browser/support/clock.ts';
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
  await widget.locator('input[id$="-goal"]').fill('99.95');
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

test('the embedded demo plays, seeks and can be taken over without disturbing its host', async ({
  page,
  context,
  nginx,
  serve,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(`${nginx}en/demo/#live-demo?live-demo=step:measure,phase:done`);
  await expect(page.locator('.demo-outage')).toBeVisible();
  await page.locator('.wb-menu > button').click();
  await page.getByRole('button', { name: 'Copy embed code' }).click();
  await expect(page.getByText('Code copied')).toBeVisible();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  const stored = () => page.evaluate(() => ({ ...localStorage }));
  const before = await stored();

  const plainHost = await serve(
    () => `<!doctype html><title>Blog</title><body style="margin:0;width:700px">${code}`,
  );
  const edited = code.replace('#?live-demo=', '?theme=dark#?live-demo=step:replicate,');
  const host = await serve(
    () =>
      `<!doctype html><title>Blog</title><body style="margin:0"><input><p style="height:900px"></p>${edited}`,
  );
  const complaints = collectPageErrors(page);
  const frame = page.frameLocator('iframe');
  const player = frame.locator('.demo-player');
  await page.setViewportSize({ width: 1366, height: 680 });
  await page.goto(plainHost.origin);
  await expect(player).toHaveAttribute('data-state', 'paused');
  await expect(frame.locator('.demo-opening button')).toBeInViewport({ ratio: 1 });
  await expect(frame.locator('.demo-play')).toBeInViewport({ ratio: 1 });

  for (const width of [1200, 360]) {
    // The second visit is made with storage denied.
    if (width === 360)
      await page.addInitScript(() => {
        if (parent === window) return;
        const deny = () => {
          throw new DOMException('Denied', 'SecurityError');
        };
        for (const name of ['localStorage', 'sessionStorage'])
          Object.defineProperty(window, name, { get: deny });
      });
    await page.setViewportSize({ width, height: 800 });
    await page.goto(host.origin);
    await expect(player).toHaveAttribute('data-state', 'paused');
    await expect(player).toContainText('replication will copy its disk');
    await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark');
    expect(await page.evaluate(() => [scrollY, document.activeElement?.tagName])).toEqual([0, 'BODY']);

    // Playing takes its real time, so only the hardest case does it.
    if (width === 360) {
      await stopPageClock(frame, '.demo-result', 'PMX2 has a copy');
      await frame.locator('.demo-play').click();
      await page.locator('input').click();
      await expect(player).toContainText('PMX2 has a copy');
      expect(await page.evaluate(() => [scrollY, document.activeElement?.tagName])).toEqual([0, 'INPUT']);
      await frame.locator('.demo-play').click();
      await resumePageClock(frame);
    }
    await player.getByRole('slider').press('ArrowRight');
    await expect(player).toContainText('We move the shop to PMX2');
    await frame.getByRole('button', { name: 'Take over' }).click();
    await frame.getByRole('button', { name: 'Terminal', exact: true }).click();
    await frame.locator('.term :is(input, textarea)').focus();
    await page.keyboard.type('pvecm nodes\n');
    await expect(player).toHaveAttribute('data-state', 'taken-over');
    await expect(frame.locator('.term')).toContainText('Membership information');
    await expect(frame.locator('.embed-credit')).toBeVisible();
    const overflow = await frame
      .locator('html')
      .evaluate((html) => [html.scrollWidth - innerWidth, html.scrollHeight - innerHeight]);
    expect(overflow).toEqual([0, 0]);
  }
  expect(await player.evaluate(() => document.fullscreenEnabled)).toBe(true);
  await frame.locator('.wb-menu > button').click();
  const opening = context.waitForEvent('page');
  await frame.getByRole('link', { name: /transcript/i }).click();
  await expect(await opening).toHaveURL(`${nginx}en/demo/#transcript-migrate-live`);
  expect(complaints).toEqual([]);
  // A plain file runs no script that could store anything. It has no icon either, so the browser may report a 404.
  await page.goto(`${nginx}embed.js`);
  expect(await stored()).toEqual(before);
});

test('every widget with embed code has a bare page with the credit to the talk', () => {
  const site = readSite('build/release/kurs');
  const pages = new Set<string>();
  for (const [path, content] of site)
    for (const [, id] of path.endsWith('.html') ? content.toString().matchAll(/ data-embed="([^"]+)"/g) : [])
      pages.add(`${path.startsWith('en/') ? 'en/' : ''}embed/${id}/`);
  expect([...pages].filter((path) => !site.has(`${path}index.html`))).toEqual([]);
  expect(pages.size).toBeGreaterThan(20);
  const hasCredit = (path: string) =>
    /embed-credit.*Stefan Bohn/s.test(String(site.get(`${path}index.html`)));
  expect([...pages].filter((path) => !hasCredit(path))).toEqual([]);
});
