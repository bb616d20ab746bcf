/**
 * Measures the time from opening a page with an empty cache until its first figure has answered a press, on a throttled
 * CPU and network. The handle is pressed as soon as it is drawn, or in an `early` case as soon as it exists. Runs
 * alternate between the cases and the two builds.
 */
import type { Browser } from '@playwright/test';
import { openThrottledPage, withBrowser } from './browser.ts';
import { repetitions, variants, WARM_UPS } from './effort.ts';
import { named, quantile } from './measure.ts';
import { weightOf } from './page-weights.ts';

export const RUNS = repetitions(7);
/** Every page is compared with this one in the other build. */
const LESSON = '/clustering/quorum/';
const PAGES = variants([LESSON, '/tour/']);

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

/** Runs in the page: the same for a press that precedes the figure's scripts, and has to be replayed. */
export async function pressEarly(): Promise<void> {
  const result = () => document.querySelector('.live-player .live-result b')?.textContent;
  const until = (isMet: () => unknown) =>
    new Promise<void>((resolve) => {
      const observer = new MutationObserver(() => {
        if (!isMet()) return;
        observer.disconnect();
        resolve();
      });
      observer.observe(document, { subtree: true, childList: true, characterData: true });
    });
  const drawnMs = new Promise(requestAnimationFrame).then(() => performance.now());
  await until(() => document.querySelector('.live-last'));
  const before = result();
  document.querySelector<HTMLElement>('.live-handle')?.click();
  await until(() => result() !== before);
  await new Promise(requestAnimationFrame);
  setTimeout(async () => console.log(`answered ${await drawnMs} ${performance.now()}`));
}

const CASES = PAGES.flatMap((path) => [
  { name: path, path, press: pressFirstFigure },
  { name: `${path} early`, path, press: pressEarly },
]);

export async function loadOnce(browser: Browser, url: string, press: () => Promise<void>) {
  const { page, responses } = await openThrottledPage(browser);
  await page.addInitScript(press);
  const [message] = await Promise.all([
    page.waitForEvent('console', (one) => one.text().startsWith('answered ')),
    page.goto(url, { waitUntil: 'commit' }),
  ]);
  const [drawnMs = 0, ms = 0] = message.text().split(' ').slice(1).map(Number).map(Math.round);
  await page.waitForLoadState('load');
  const { jsBytes, files } = await weightOf(url, [...responses]);
  const elements = await page.evaluate(() => document.querySelectorAll('*').length);
  await page.close();
  return { drawnMs, ms, counts: { jsBytes, files, elements } };
}

export type Load = Awaited<ReturnType<typeof loadOnce>>;

/** Summarises the runs after the warm-up. */
export function summary(all: readonly Load[]) {
  const loads = all.slice(WARM_UPS);
  const runsMs = loads.map(({ ms }) => ms);
  const drawnMs = loads.map((load) => load.drawnMs);
  return { medianMs: quantile(runsMs, 0.5), runsMs, drawnMs: quantile(drawnMs, 0.5), ...loads[0]?.counts };
}

export function measureFirstFigure(base: string, otherBase?: string, only = '') {
  return withBrowser(async (browser) => {
    const results: Record<string, unknown> = {};
    const cases = [];
    for (const one of CASES)
      if (one.name.includes(only)) cases.push({ ...one, loads: [] as Load[], otherLoads: [] as Load[] });
    for (let run = 0; run < WARM_UPS + RUNS; run++)
      for (const { name, path, press, loads, otherLoads } of cases) {
        loads.push(await named(name, () => loadOnce(browser, base + path, press)));
        if (otherBase) otherLoads.push(await loadOnce(browser, otherBase + LESSON, press));
      }
    for (const { name, loads, otherLoads } of cases) {
      const [result, beside] = [summary(loads), summary(otherLoads)];
      results[name] = otherBase ? { ...result, beside, ratio: result.medianMs / beside.medianMs } : result;
    }
    return results;
  });
}
