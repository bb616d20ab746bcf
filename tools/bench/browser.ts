/** Chromium launcher, viewport and throttling shared by the browser benchmarks. */
import { type Browser, chromium, type Page, type Response } from '@playwright/test';
import {
  CHROMIUM_FLAGS,
  ensureChromium,
  NO_PIXELS_FLAGS,
  SHARED_PROCESS_FLAGS,
  TEST_FLAGS,
} from '../browser/chromium.ts';
import { WAIT_LIMIT_MS } from '../browser/time-limits.ts';
import { scaled } from './effort.ts';

const LAPTOP = { viewport: { width: 1366, height: 768 } };
export const CPU_SLOWDOWN = { rate: scaled(4, 1) };
const TEN_MBIT = 10_000_000 / 8;
const UNLIMITED = -1;
const THROUGHPUT = scaled(TEN_MBIT, UNLIMITED);
export const NETWORK = {
  offline: false,
  latency: scaled(40, 0),
  downloadThroughput: THROUGHPUT,
  uploadThroughput: THROUGHPUT,
};
/** Makes `page.goto` wait for the page's late downloads too. */
export const UNTIL_IDLE = { waitUntil: scaled('networkidle', 'load') } as const;
/** The flags of the tests save processor time, but would distort a measurement. */
const FLAGS = scaled(CHROMIUM_FLAGS, [...TEST_FLAGS, ...NO_PIXELS_FLAGS, ...SHARED_PROCESS_FLAGS]);

let running: Browser | undefined;

/** Calls `measure` with a new browser. Nested calls share it. */
export async function withBrowser<T>(measure: (browser: Browser) => Promise<T>): Promise<T> {
  if (running) return measure(running);
  const browser = await chromium.launch({
    executablePath: ensureChromium(),
    args: FLAGS,
    timeout: WAIT_LIMIT_MS,
  });
  running = browser;
  try {
    return await measure(browser);
  } finally {
    running = undefined;
    await browser.close();
  }
}

const openColdPage = (browser: Browser): Promise<Page> => browser.newPage(LAPTOP);

/** Starts with empty storage, but reuses the process, downloads and compiled scripts of the pages before it. */
async function openWarmPage(browser: Browser): Promise<Page> {
  const context = browser.contexts()[0] ?? (await browser.newContext(LAPTOP));
  // A blank tab keeps the process alive.
  if (context.pages().length === 0) await context.newPage();
  const page = await context.newPage();
  await page.addInitScript(() => location.protocol === 'http:' && localStorage.clear());
  return page;
}

/** A new page, which in a measurement has an empty cache. */
export async function openPage(browser: Browser): Promise<Page> {
  const page = await scaled(openColdPage, openWarmPage)(browser);
  page.setDefaultTimeout(WAIT_LIMIT_MS);
  return page;
}

/** A new page with an empty cache and a slow CPU and network. `responses` fills as it loads. */
export async function openThrottledPage(browser: Browser) {
  const page = await openPage(browser);
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', NETWORK);
  await session.send('Emulation.setCPUThrottlingRate', CPU_SLOWDOWN);
  return { page, responses, session };
}
