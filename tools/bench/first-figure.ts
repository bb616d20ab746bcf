/**
 * Measures the time from opening a page with an empty cache until its first figure has answered a press, on a throttled
 * CPU and network. The handle is pressed as soon as it is drawn. Runs alternate between the two builds.
 */
import type { Browser } from '@playwright/test';
import { openThrottledPage, withBrowser } from './browser.ts';
import { quantile } from './measure.ts';
import { weightOf } from './page-weights.ts';

const RUNS = 7;
/** Every page is compared with this one in the other build. */
const LESSON = '/clustering/quorum/';
const PAGES = [LESSON, '/tour/'];

/** Runs in the page: logs when the first figure was drawn, and when its answer to the press was painted. */
async function pressFirstFigure(): Promise<void> {
  const nextFrame = () => new Promise(requestAnimationFrame);
  const figure = () => document.querySelector('.live-player:has(.live-result)');
  const handle = () =>
    [...(figure()?.querySelectorAll<HTMLElement>('.live-handle') ?? [])].find((one) => one.offsetWidth > 0);
  const result = () => figure()?.querySelector('.live-result b')?.textContent;
  do await nextFrame();
  while (!handle());
  await new Promise((resolve) => setTimeout(resolve));
  const [drawnMs, before] = [performance.now(), result()];
  handle()?.scrollIntoView({ block: 'nearest' });
  handle()?.click();
  do await nextFrame();
  while (result() === before);
  setTimeout(() => console.log(`answered ${drawnMs} ${performance.now()}`));
}

async function loadOnce(browser: Browser, url: string) {
  const { page, responses } = await openThrottledPage(browser);
  await page.addInitScript(pressFirstFigure);
  const [message] = await Promise.all([
    page.waitForEvent('console', {
      predicate: (one) => one.text().startsWith('answered '),
      timeout: 120_000,
    }),
    page.goto(url, { waitUntil: 'commit' }),
  ]);
  const [drawnMs = 0, ms = 0] = message.text().split(' ').slice(1).map(Number).map(Math.round);
  await page.waitForLoadState('load');
  const { jsBytes, files } = await weightOf(url, [...responses]);
  const elements = await page.evaluate(() => document.querySelectorAll('*').length);
  await page.close();
  return { drawnMs, ms, counts: { jsBytes, files, elements } };
}

type Load = Awaited<ReturnType<typeof loadOnce>>;

/** The first run only warms up the browser process and the server. */
function summary([, ...loads]: readonly Load[]) {
  const runsMs = loads.map(({ ms }) => ms);
  const drawnMs = loads.map((load) => load.drawnMs);
  return { medianMs: quantile(runsMs, 0.5), runsMs, drawnMs: quantile(drawnMs, 0.5), ...loads[0]?.counts };
}

export function measureFirstFigure(base: string, otherBase?: string, only = '') {
  return withBrowser(async (browser) => {
    const results: Record<string, unknown> = {};
    for (const path of PAGES) {
      if (!path.includes(only) || !(await fetch(base + path)).ok) continue;
      const loads: Load[] = [];
      const otherLoads: Load[] = [];
      for (let run = 0; run <= RUNS; run++) {
        loads.push(await loadOnce(browser, base + path));
        if (otherBase) otherLoads.push(await loadOnce(browser, otherBase + LESSON));
      }
      const [result, beside] = [summary(loads), summary(otherLoads)];
      results[path] = otherBase ? { ...result, beside, ratio: result.medianMs / beside.medianMs } : result;
    }
    return results;
  });
}
