/** Chromium launcher, viewport and throttling shared by the browser benchmarks. */
import { type Browser, chromium, type Response } from '@playwright/test';
import { CHROMIUM_FLAGS, ensureChromium } from '../browser/chromium.ts';

export const LAPTOP = { viewport: { width: 1366, height: 768 } };
export const CPU_SLOWDOWN = { rate: 4 };
const TEN_MBIT = 10_000_000 / 8;
export const NETWORK = {
  offline: false,
  latency: 40,
  downloadThroughput: TEN_MBIT,
  uploadThroughput: TEN_MBIT,
};

export async function withBrowser<T>(measure: (browser: Browser) => Promise<T>): Promise<T> {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: CHROMIUM_FLAGS });
  try {
    return await measure(browser);
  } finally {
    await browser.close();
  }
}

/** A new page with an empty cache and a slow CPU and network. `responses` fills as it loads. */
export async function openThrottledPage(browser: Browser) {
  const page = await browser.newPage(LAPTOP);
  const responses: Response[] = [];
  page.on('response', (response) => responses.push(response));
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', NETWORK);
  await session.send('Emulation.setCPUThrottlingRate', CPU_SLOWDOWN);
  return { page, responses, session };
}
