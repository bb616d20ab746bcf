/**
 * Replaces Playwright's `networkidle` state. If a busy page pauses before its `load` event, that state either comes
 * before the page's scripts have run, or never.
 */
import { expect, type Page, type Response } from '@playwright/test';

const QUIET_MS = 500;

/** Watches the page's requests from now on. The returned function waits until none has been open for half a second. */
export function watchNetwork(page: Page): () => Promise<void> {
  const open = new Set();
  let lastEndMs = Date.now();
  const end = (request) => {
    open.delete(request);
    lastEndMs = Date.now();
  };
  page.on('request', (request) => open.add(request));
  page.on('requestfinished', end);
  page.on('requestfailed', end);
  // The requests of a page that has been left may never report their end.
  page.once('framenavigated', () => open.clear());
  const isQuiet = () => open.size === 0 && Date.now() - lastEndMs >= QUIET_MS;
  return () => expect.poll(isQuiet, { intervals: [100] }).toBe(true);
}

/** Opens a page, and waits until it has loaded, is idle and requests nothing more. */
export async function openFully(page: Page, url: string): Promise<Response | null> {
  const networkIsQuiet = watchNetwork(page);
  const response = await page.goto(url);
  // Widgets request their scripts after the next frame. The second round catches a page that was quiet for lack of CPU.
  for (let round = 0; round < 2; round++) {
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
    await networkIsQuiet();
  }
  return response;
}
