/**
 * Measures the slide deck's download size before the first slide, and the lag between the speaker's and the
 * audience's window.
 */
import { type Browser, type BrowserContext, chromium, type Page, type Response } from '@playwright/test';
import { CHROMIUM_FLAGS, ensureChromium } from '../browser/chromium.ts';
import { quantile } from './measure.ts';
import { type PageWeight, weightOf } from './page-weights.ts';

const DECK = '/presenter/deck/?deck=talk';
const WEBINAR = '/presenter/webinar/?deck=webinar';
const MODULES = '/presenter/modules/?deck=M7';
const KEY_PRESSES = 60;
/** Pause between two key presses, as for a fast presenter. */
const KEY_PAUSE_MS = 150;

export interface DeckSpeed {
  /** Everything that had been downloaded when the first slide appeared. */
  readonly beforeFirstSlide: PageWeight;
  readonly webinarBeforeFirstSlide: PageWeight;
  /**
   * The same measurement for the modules page, which holds every slide of the course because a custom deck may use
   * any of them.
   */
  readonly modulesBeforeFirstSlide: PageWeight;
  /** From the speaker's key press to the next frame in the audience's window, in milliseconds. */
  readonly lag: { readonly moves: number; readonly medianMs: number; readonly p95Ms: number };
}

declare global {
  interface Window {
    /** Recorded timestamps, in milliseconds since the epoch. */
    quorateMoments?: number[];
  }
}

async function openWindow(context: BrowserContext, base: string, view: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`${base}${DECK}&view=${view}`);
  await page.locator('.slide[data-place="current"]').waitFor();
  return page;
}

/** Runs in the speaker's window: records the time of each key press. */
function recordKeyPresses(): void {
  const moments: number[] = [];
  window.quorateMoments = moments;
  addEventListener('keydown', (event) => moments.push(performance.timeOrigin + event.timeStamp), {
    capture: true,
  });
}

/** Runs in the audience's window: records the time of the frame after each slide change. */
function recordSlideChanges(): void {
  const moments: number[] = [];
  window.quorateMoments = moments;
  const deck = document.querySelector('.deck');
  if (!deck) throw new Error('This is not the deck.');
  new MutationObserver(() =>
    requestAnimationFrame(() => moments.push(performance.timeOrigin + performance.now())),
  ).observe(deck, { subtree: true, attributeFilter: ['data-place'] });
}

/** Runs in the page before any other script: records when the first slide appears. */
function recordFirstSlide(): void {
  const moments: number[] = [];
  window.quorateMoments = moments;
  new MutationObserver(() => moments.push(performance.timeOrigin + performance.now())).observe(document, {
    subtree: true,
    attributeFilter: ['data-place'],
  });
}

const timestampsOf = (page: Page) => page.evaluate(() => window.quorateMoments ?? []);

async function measureLag(browser: Browser, base: string): Promise<DeckSpeed['lag']> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
  const speaker = await openWindow(context, base, 'speaker');
  const audience = await openWindow(context, base, 'audience');
  // A fault starts the demo's clock, which keeps running in both windows while other slides are shown.
  await speaker.evaluate(() => location.assign('#slide-12'));
  await speaker.locator('.demo[data-phase="ready"]').waitFor();
  await speaker.locator('.wb [data-node=PMX2] .pic-power').click();
  await audience.locator('.wb [data-node=PMX2][data-power=off]').waitFor();
  await speaker.keyboard.press('Home');
  await speaker.evaluate(recordKeyPresses);
  await audience.evaluate(recordSlideChanges);
  for (let move = 0; move < KEY_PRESSES; move++) {
    // Go only to the agenda and back, because the demo's slide would consume the keys.
    await speaker.keyboard.press(move % 6 < 3 ? 'ArrowRight' : 'ArrowLeft');
    await speaker.waitForTimeout(KEY_PAUSE_MS);
  }
  const [keys, frameTimes] = [await timestampsOf(speaker), await timestampsOf(audience)];
  await context.close();
  const lags = keys.map(
    (key) => (frameTimes.find((frameTime) => frameTime >= key) ?? Number.POSITIVE_INFINITY) - key,
  );
  return { moves: lags.length, medianMs: quantile(lags, 0.5), p95Ms: quantile(lags, 0.95) };
}

async function measureInitialDownload(browser: Browser, base: string, deck: string): Promise<PageWeight> {
  const page = await browser.newPage();
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  await page.addInitScript(recordFirstSlide);
  await page.goto(base + deck, { waitUntil: 'commit' });
  await page.locator('.slide[data-place="current"]').waitFor();
  // Use the page's timestamp: on a busy machine, Playwright sees the slide only after later downloads have begun to
  // arrive.
  const [shownAt = Number.POSITIVE_INFINITY] = await timestampsOf(page);
  const arrived = responses.filter((response) => {
    const { startTime, responseStart } = response.request().timing();
    return startTime + responseStart <= shownAt;
  });
  const weight = await weightOf(deck, arrived);
  await page.close();
  return weight;
}

/** Measures the site served at `base`. */
export async function measureDeck(base: string): Promise<DeckSpeed> {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  try {
    return {
      beforeFirstSlide: await measureInitialDownload(browser, base, DECK),
      webinarBeforeFirstSlide: await measureInitialDownload(browser, base, WEBINAR),
      modulesBeforeFirstSlide: await measureInitialDownload(browser, base, MODULES),
      lag: await measureLag(browser, base),
    };
  } finally {
    await browser.close();
  }
}
