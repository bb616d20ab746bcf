/**
 * Measures the wait from a click on a link to the next page's first answer, with the cases and the throttling of
 * `cold-load.ts`, and whether preparing that page disturbs a moving figure.
 */
import type { CDPSession, Page } from 'puppeteer-core';
import type { SavedProgress } from '#course/progress/saved-progress.ts';
import { launchPrerenderingBrowser, onNewPage } from '../browser/prerendering.ts';
import { WAIT_LIMIT_MS } from '../browser/time-limits.ts';
import { CPU_SLOWDOWN, NETWORK } from './browser.ts';
import { COLD_LOAD_CASES, type ColdLoadCase, playCase } from './cold-load-cases.ts';
import { pause, repetitions, scaled, variants } from './effort.ts';
import { SHORT_COURSE_PASSED, storeProgress } from './learners.ts';
import { named, quantile } from './measure.ts';

const RUNS = repetitions(5);
const READING_MS = 5000;

interface Start {
  readonly path: string;
  readonly progress?: SavedProgress;
}

/** Where the reader comes from, by the name of a case of `cold-load.ts`. */
const STARTS: Readonly<Record<string, Start>> = {
  // The landing page's button leads to the learner's next step, which for a newcomer is the tour.
  '/first-hour/ first click': { path: '/', progress: SHORT_COURSE_PASSED },
  '/labs/lab-02/ pvecm status': { path: '/clustering/quorum/' },
};
const FIGURE_LESSON = '/dual-node/replication/';

/** Saving data is how a reader turns the preparation off. */
const SAVE_DATA = "Object.defineProperty(navigator, 'connection', { value: { saveData: true } })";

interface Setting {
  readonly base: string;
  readonly savesData?: boolean;
  readonly slowdown?: number;
}

/** Opens a page in a fresh profile. `setUp` is applied to it and to each page that it prerenders. */
async function visit(
  { base, savesData, slowdown = CPU_SLOWDOWN.rate }: Setting,
  { path, progress }: Start,
  setUp: (session: CDPSession) => Promise<unknown>,
  measure: (page: Page) => Promise<number>,
): Promise<number> {
  const browser = await launchPrerenderingBrowser();
  try {
    // A prerendered page can be discarded before it is set up.
    await onNewPage(browser, (session) => setUp(session).catch(() => undefined));
    const page = await browser.newPage();
    page.setDefaultTimeout(WAIT_LIMIT_MS);
    // Puppeteer passes these two on to prerendered pages.
    await page.emulateCPUThrottling(slowdown);
    const { latency, downloadThroughput: download, uploadThroughput: upload } = NETWORK;
    await page.emulateNetworkConditions({ latency, download, upload });
    if (savesData) await page.evaluateOnNewDocument(SAVE_DATA);
    if (progress)
      await page.evaluateOnNewDocument(`if (location.pathname === '${path}') ${storeProgress(progress)}`);
    await page.goto(base + path);
    return Math.round(await measure(page));
  } finally {
    await browser.close();
  }
}

function waitFromLink(setting: Setting, from: Start, one: ColdLoadCase): Promise<number> {
  const answeredAt = Promise.withResolvers<number>();
  const source = `if (location.pathname === '${one.path}') {
    const play = () => (${playCase})(${JSON.stringify(one)});
    if (document.prerendering) document.addEventListener('prerenderingchange', play);
    else play();
  }`;
  const setUp = (session: CDPSession): Promise<unknown> => {
    session.on('Runtime.consoleAPICalled', ({ args, timestamp }) => {
      if (String(args[0]?.value).startsWith('output ')) answeredAt.resolve(timestamp);
    });
    return Promise.all([
      session.send('Runtime.enable'),
      session.send('Page.enable'),
      session.send('Page.addScriptToEvaluateOnNewDocument', { source, runImmediately: true }),
    ]);
  };
  return visit(setting, from, setUp, async (page) => {
    const link = await page.locator(`a:is(.button, [data-lab])[href="${one.path}"]`).waitHandle();
    await link.evaluate((element) => element.scrollIntoView({ block: 'nearest' }));
    await pause(READING_MS);
    const clickedAt = await link.evaluate((element) => {
      setTimeout(() => element.click());
      return Date.now();
    });
    setTimeout(() => answeredAt.reject(new Error(`${one.path} did not answer.`)), WAIT_LIMIT_MS).unref();
    return (await answeredAt.promise) - clickedAt;
  });
}

/** Runs in the page: returns the gaps before the frames in which the picture has changed. */
function movingFrameGaps(figure: Element, watchMs: number): Promise<number[]> {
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

/** The 95th percentile of a figure's frame gaps, from the moment when the lab's link gets the focus. */
function frameGap(setting: Setting): Promise<number> {
  return visit(
    setting,
    { path: FIGURE_LESSON },
    async () => {},
    async (page) => {
      const figure = await page.locator('.live-figure:has(.live-player) .live-stages').waitHandle();
      await figure.scrollIntoView();
      await page.waitForNetworkIdle();
      await page.$eval('a[data-lab]', (link) => link.focus({ preventScroll: true }));
      return quantile(await figure.evaluate(movingFrameGaps, scaled(READING_MS, 0)), 0.95);
    },
  );
}

/** Alternates between the settings, so that all see the same load on the machine. */
async function compare(
  settings: Readonly<Record<string, Setting>>,
  measure: (setting: Setting) => Promise<number>,
) {
  const runs: Record<string, number[]> = {};
  for (let run = 0; run < RUNS; run++)
    for (const [name, setting] of variants(Object.entries(settings)))
      runs[name] = [...(runs[name] ?? []), await measure(setting)];
  const medianMs = Object.fromEntries(Object.entries(runs).map(([name, ms]) => [name, quantile(ms, 0.5)]));
  const { prepared = Number.NaN, beside } = medianMs;
  return { medianMs, runsMs: runs, ratio: beside && prepared / beside };
}

export async function measureNextPage(base: string, otherBase?: string, only = '') {
  const own = { prepared: { base }, unprepared: { base, savesData: true } };
  const settings = otherBase ? { ...own, beside: { base: otherBase } } : own;
  const results: Record<string, unknown> = {};
  for (const [name, from] of variants(Object.entries(STARTS))) {
    const one = COLD_LOAD_CASES.find((other) => `${other.path} ${other.name}` === name);
    if (!one) throw new Error(`There is no case '${name}'.`);
    if (name.includes(only))
      results[name] = await named(name, () =>
        compare(settings, (setting) => waitFromLink(setting, from, one)),
      );
  }
  // Chromium slows each process by keeping a core busy, so two slowed pages also compete for the cores.
  for (const slowdown of variants([1, CPU_SLOWDOWN.rate])) {
    const name = `figure at ${slowdown}x`;
    if (name.includes(only))
      results[name] = await named(name, () => compare(own, (setting) => frameGap({ ...setting, slowdown })));
  }
  return results;
}
