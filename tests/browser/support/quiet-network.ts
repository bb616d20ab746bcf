import { expect, type Page } from '@playwright/test';

const QUIET_MS = 500;

/**
 * Watches the page's requests from now on. The returned function waits until none has been open for half a second.
 * Playwright's `networkidle` state cannot serve: if a busy page pauses before its `load` event, it never returns.
 */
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
  const isQuiet = () => open.size === 0 && Date.now() - lastEndMs >= QUIET_MS;
  return () => expect.poll(isQuiet, { intervals: [100], timeout: 60_000 }).toBe(true);
}
