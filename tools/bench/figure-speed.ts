/** Measures what the figures cost in each German core lesson: script while scrolling, frame times, and idle load. */
import type { Browser, CDPSession, Locator, Page, Response } from '@playwright/test';
import { COURSE, lessonSlug } from '../../src/site/course/course-map.ts';
import { CPU_SLOWDOWN, LAPTOP, withBrowser } from './browser.ts';
import { quantile } from './measure.ts';
import { weightOf } from './page-weights.ts';

const WATCH_MS = 4000;
const SCROLL_PAUSE_MS = 150;

/** Runs in the page: returns the gaps before the frames in which the picture has changed. */
export function movingFrameGaps(figure: Element, watchMs: number): Promise<number[]> {
  const gaps: number[] = [];
  let hasChanged = false;
  const observer = new MutationObserver(() => {
    hasChanged = true;
  });
  observer.observe(figure, { attributes: true, childList: true, subtree: true });
  const startMs = performance.now();
  let lastMs: number | undefined;
  return new Promise((resolve) => {
    requestAnimationFrame(function watch(nowMs) {
      if (hasChanged && lastMs !== undefined) gaps.push(nowMs - lastMs);
      [hasChanged, lastMs] = [false, nowMs];
      if (nowMs - startMs < watchMs) return void requestAnimationFrame(watch);
      observer.disconnect();
      resolve(gaps);
    });
  });
}

/** Watches a figure by itself, and after each of up to two clicks on its first handle. */
async function frameTimesOf(figure: Locator) {
  await figure.locator('.live-stages').evaluate((stages) => stages.scrollIntoView({ block: 'center' }));
  const gaps = await figure.evaluate(movingFrameGaps, WATCH_MS / 2);
  const handle = figure.locator('.live-handle:visible').first();
  for (let clicks = 0; clicks < 2; clicks++) {
    if (await handle.isVisible()) await handle.click();
    gaps.push(...(await figure.evaluate(movingFrameGaps, WATCH_MS)));
  }
  await figure.locator('.live-again').click();
  return {
    id: await figure.getAttribute('id'),
    frames: gaps.length,
    p95Ms: Math.round(quantile(gaps, 0.95)),
  };
}

async function scrollThrough(page: Page): Promise<void> {
  const height = await page.evaluate(() => document.documentElement.scrollHeight);
  for (let top = 0; top < height; top += LAPTOP.viewport.height / 2) {
    await page.evaluate((y) => scrollTo(0, y), top);
    await page.waitForTimeout(SCROLL_PAUSE_MS);
  }
  await page.waitForLoadState('networkidle');
}

async function busyPercentAtEnd(page: Page, session: CDPSession): Promise<number> {
  await page.evaluate(() => scrollTo(0, document.documentElement.scrollHeight));
  await page.waitForTimeout(WATCH_MS / 2);
  await session.send('Performance.enable');
  await page.waitForTimeout(WATCH_MS);
  const { metrics } = await session.send('Performance.getMetrics');
  const busyMs = 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  return Math.round((1000 * busyMs) / WATCH_MS) / 10;
}

async function measureLesson(browser: Browser, base: string, slug: string) {
  const page = await browser.newPage(LAPTOP);
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  await page.goto(`${base}/${slug}/`, { waitUntil: 'networkidle' });
  await scrollThrough(page);
  // Prefetched files of the lab are not scripts of this page, and `weightOf` leaves them out.
  const { jsBytes } = await weightOf(slug, responses);
  const runsSimulator = responses.some(
    (response) =>
      response.request().resourceType() === 'script' && response.url().includes('/_astro/simulator.'),
  );
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', CPU_SLOWDOWN);
  const figures = [];
  for (const figure of await page.locator('.live-figure:has(.live-player)').all())
    figures.push(await frameTimesOf(figure));
  const idlePercent = figures.length > 0 ? await busyPercentAtEnd(page, session) : undefined;
  await page.close();
  return { slug, jsBytes, runsSimulator, idlePercent, figures };
}

export function measureFigures(base: string, only = '') {
  const slugs = COURSE.flatMap((module) =>
    module.lessons.filter(({ core }) => core).map((lesson) => lessonSlug(module, lesson)),
  );
  return withBrowser(async (browser) => {
    const lessons = [];
    for (const slug of slugs.filter((one) => one.includes(only)))
      lessons.push(await measureLesson(browser, base, slug));
    return lessons;
  });
}
