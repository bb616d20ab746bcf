import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { readSite, type SiteFiles } from '#site/build/site-files.ts';
import { offlinePacks } from '#site/offline/write-packs.ts';
import { OFFLINE_COPY_MB } from '#tools/bench/budgets.ts';
import { expectNoViolations } from '../browser/support/accessibility.ts';
import {
  answerPictureQuestion,
  answerQuestion,
  doLabStep,
  LAB,
  LESSON,
  PRACTICE,
  QUIZ,
  search,
  useLessonTerminal,
} from './support/journeys.ts';
import { fileOf, readArchive, test } from './support/servers.ts';

const copyOf = (page: Page, lang: string) => page.locator(`[data-copy=${lang}]`);
const cacheNames = (page: Page) => page.evaluate(() => caches.keys());

async function save(page: Page, root: string, lang: string): Promise<void> {
  await page.goto(`${root}en/offline/`);
  await copyOf(page, lang).locator('[data-action=save]').click();
  await expect(copyOf(page, lang)).toHaveAttribute('data-status', 'saved');
}

/** The same site with a service worker that waits for a slow server, instead of showing the saved guide. */
function withoutTimeLimits(site: SiteFiles): SiteFiles {
  const worker = `self.setTimeout = () => 0;\n${site.get('service-worker.js')}`;
  return new Map(site).set('service-worker.js', Buffer.from(worker));
}

/** The same site with a changed lesson, and with new names for all scripts and styles. */
function nextVersion(site: SiteFiles): SiteFiles {
  const rename = (text: string) => text.replaceAll('_astro/', '_astro/next/');
  const files = new Map<string, Buffer>();
  for (const [path, content] of site) {
    if (path.endsWith('.bin') || path.endsWith('packs.json')) continue;
    const text = rename(content.toString('latin1')).replace('<main', '<main data-next');
    files.set(rename(path), path === 'service-worker.js' ? content : Buffer.from(text, 'latin1'));
  }
  return new Map([...files, ...offlinePacks(files)]);
}

test('with the server stopped, the copy runs a lesson, search, a lab, a quiz and practice', async ({
  page,
  serve,
}) => {
  const site = readSite('build/release/kurs');
  const server = await serve((path) => fileOf(site, path.replace('/kurs', '')));
  const root = `${server.origin}/kurs/`;
  const offers = JSON.parse(String(site.get('offline/packs.json')));
  for (const lang of ['de', 'en']) expect(offers[lang].bytes).toBeLessThanOrEqual(OFFLINE_COPY_MB * 1e6);

  await page.goto(`${root}en/offline/`);
  await expect(copyOf(page, 'en')).toContainText(`${(offers.en.bytes / 1e6).toFixed(1)} MB`);
  await expectNoViolations(page);
  const session = await page.context().newCDPSession(page);
  const manifest = await session.send('Page.getAppManifest');
  expect(manifest.errors).toEqual([]);
  expect(manifest.manifest).toMatchObject({ startUrl: `${root}en/`, scope: root });
  await save(page, root, 'en');
  await server.stop();

  await page.goto(`${root}en/${LESSON}`);
  await useLessonTerminal(page);
  await search(page);
  await page.goto(`${root}en/${LAB}`);
  await doLabStep(page);
  await page.goto(`${root}en/${QUIZ}`);
  await answerQuestion(page);
  await page.goto(`${root}en/flash-cards/`);
  await page.waitForURL(`${root}en/${PRACTICE}`);
  await answerPictureQuestion(page);

  await page.goto(root + LESSON);
  await expect(page.locator('.offline-missing')).toBeVisible();
  await expect(copyOf(page, 'de')).toHaveAttribute('data-status', 'absent');
  await copyOf(page, 'en').locator('[data-action=remove]').click();
  await expect(copyOf(page, 'en')).toHaveAttribute('data-status', 'absent');
  expect(await cacheNames(page)).toEqual([]);
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
});

test('an update is announced, replaces the guides at once, survives a broken download and leaves an open lab alone', async ({
  page,
  context,
  serve,
}) => {
  let site = withoutTimeLimits(readArchive('site'));
  let isBroken = true;
  let isDown = false;
  const first = site;
  const { origin } = await serve(
    (path) =>
      site !== first && isBroken && path.endsWith('.bin')
        ? fileOf(site, path)?.subarray(0, 1e6)
        : fileOf(site, path),
    (_request, response) => isDown && Boolean(response.destroy()),
  );
  await save(page, `${origin}/`, 'en');
  site = nextVersion(site);

  await page.goto(`${origin}/en/how-to/node-down/`);
  await expect(page.locator('main[data-next]')).toBeVisible();
  isDown = true;
  await page.reload();
  await expect(page.locator('main:not([data-next]) [data-outdated-guide]')).toBeVisible();
  isDown = false;

  const lab = await context.newPage();
  await lab.goto(`${origin}/en/${LAB}`);
  await page.goto(`${origin}/en/${LESSON}`);
  await page.locator('[data-update-notice] a').click();
  await expect(page.locator('main[data-next]')).toHaveCount(0);
  await expect(copyOf(page, 'en')).toHaveAttribute('data-status', 'outdated');
  await copyOf(page, 'en').locator('[data-action=save]').click();
  await expect(copyOf(page, 'en').getByRole('alert')).toBeVisible();
  await expect(copyOf(page, 'en')).toHaveAttribute('data-status', 'outdated');

  isBroken = false;
  await save(page, `${origin}/`, 'en');
  await page.goto(`${origin}/en/${LESSON}`);
  await expect(page.locator('main[data-next]')).toBeVisible();

  // The command's script is loaded only now, and the server no longer has it.
  await doLabStep(lab);
  await expect(lab.locator('main[data-next]')).toHaveCount(0);
  await expect(lab.locator('[data-update-notice]')).toBeHidden();
});

test('a copy of the first release stays until its tabs close, and then becomes a copy of both languages', async ({
  page,
  context,
  serve,
}) => {
  const worker = readFileSync('tests/released/service-worker.txt', 'utf8');
  let site: SiteFiles = new Map([
    ['index.html', Buffer.from('<h1>first release</h1>')],
    [
      'service-worker.js',
      Buffer.from(worker.replace('self.__SITE_FILES', '[{url:"index.html",revision:"1"}]')),
    ],
  ]);
  const server = await serve((path) => fileOf(site, path));
  await page.goto(server.origin);
  await page.evaluate(() => navigator.serviceWorker.register('/service-worker.js'));
  await page.waitForFunction(() => navigator.serviceWorker.controller);

  site = readArchive('site');
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state))
    .toBe('installed');
  await page.reload();
  await expect(page.locator('h1')).toHaveText('first release');
  await server.stop();
  await page.close();

  const next = await context.newPage();
  await expect(() => next.goto(`${server.origin}/offline/`)).toPass();
  for (const lang of ['de', 'en']) await expect(copyOf(next, lang)).toHaveAttribute('data-status', 'saved');
  expect((await cacheNames(next)).join()).not.toContain('workbox');
});
