import { expect } from '@playwright/test';
import { readSite } from '#site/build/site-files.ts';
import { collectPageErrors } from '../browser/support/page-errors.ts';
import { DECK, doLabStep, LAB, LESSON, search, turnSlide, useLessonTerminal } from './support/journeys.ts';
import { linksOf } from './support/links.ts';
import { test } from './support/servers.ts';

test('every link of every page leads to a file under /kurs/', async ({ nginx }) => {
  const links = linksOf(readSite('build/release/kurs'), nginx);
  expect(links.size).toBeGreaterThan(250);
  const broken = [];
  for (const [url, source] of links) {
    const { status } = await fetch(url, { method: 'HEAD', redirect: 'manual' });
    if (status !== 200 || !url.startsWith(nginx)) broken.push(`${source}: ${url}`);
  }
  expect(broken).toEqual([]);
});

test('search, a lesson, a lab and the deck work without a failed request or CSP violation', async ({
  page,
  nginx,
}) => {
  const complaints = collectPageErrors(page);
  await page.goto(nginx);
  await expect(page.locator('[data-operator-link=legalNotice]')).toHaveAttribute(
    'href',
    'https://example.org/impressum',
  );
  await expect(page.locator('[data-operator-link=privacy]')).toHaveAttribute('href', '/datenschutz.html');
  await expect(page.locator('#old-browser')).toBeHidden();
  await search(page);
  expect(page.url()).toContain(nginx);
  await page.goto(`${nginx}en/${LESSON}`);
  await useLessonTerminal(page);
  await page.goto(nginx + LAB);
  await expect(page.locator('link[rel=modulepreload][href*="/kurs/_astro/shell."]')).not.toHaveCount(0);
  await doLabStep(page);
  await page.goto(nginx + DECK);
  await turnSlide(page);
  expect(complaints).toEqual([]);

  expect((await page.goto(`${nginx}en/no-such-page/`))?.status()).toBe(404);
  await expect(page.locator('h1')).toHaveAttribute('lang', 'en');
});

test('an old browser gets a notice with the required version', async ({ page, nginx }) => {
  await page.addInitScript(() => Reflect.deleteProperty(Set.prototype, 'difference'));
  await page.goto(nginx + LESSON);
  await expect(page.locator('#old-browser')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('#old-browser')).toContainText(/Firefox \d+/);
});
