/** Drives prerendered pages. Chromium prerenders nothing while Playwright controls it, so this uses Puppeteer. */
import puppeteer, { type Browser, type CDPSession, CDPSessionEvent } from 'puppeteer-core';
import { CHROMIUM_FLAGS, ensureChromium } from './chromium.ts';
import { WAIT_LIMIT_MS } from './time-limits.ts';

export function launchPrerenderingBrowser(): Promise<Browser> {
  return puppeteer.launch({
    executablePath: ensureChromium('full'),
    args: CHROMIUM_FLAGS,
    defaultViewport: { width: 1366, height: 768 },
    timeout: WAIT_LIMIT_MS,
  });
}

/**
 * Calls back with Puppeteer's own session of each new page. A further session, from `page.createCDPSession`, would
 * turn prerendering off.
 */
export async function onNewPage(
  browser: Browser,
  listener: (session: CDPSession, isPrerendered: boolean) => unknown,
): Promise<void> {
  const connection = (await browser.target().createCDPSession()).connection();
  connection?.on(CDPSessionEvent.SessionAttached, async (session: CDPSession) => {
    const info = await session.send('Target.getTargetInfo').catch(() => undefined);
    if (info?.targetInfo.type === 'page') listener(session, info.targetInfo.subtype === 'prerender');
  });
}
