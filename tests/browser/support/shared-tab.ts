/**
 * A tab that one test hands on to the next. Chromium empties its memory cache whenever a new tab gets a viewport, and
 * without that cache a lab takes half as long again to load.
 */
import type { BrowserContext, BrowserContextOptions } from '@playwright/test';
import { devToolsOf } from './axe-scan.ts';
import { onCall } from './on-call.ts';

/** A page of the site that runs no script. */
export const IDLE_PAGE = '/favicon.svg';

/** Methods whose effect would outlast the test. A tab is not reused after a call of one. */
const LASTING = [
  'route',
  'routeFromHAR',
  'routeWebSocket',
  'exposeFunction',
  'exposeBinding',
  'setExtraHTTPHeaders',
  'addLocatorHandler',
  'setDefaultTimeout',
  'setDefaultNavigationTimeout',
];

export async function openSharedTab(context: BrowserContext, options: BrowserContextOptions) {
  const page = await context.newPage();
  const viewport = page.viewportSize();
  const ownListeners = new Set(page.eventNames().flatMap((event) => page.listeners(event)));
  const scripts = [];
  let isReusable = true;
  const retire = () => {
    isReusable = false;
  };
  onCall(page, ['addInitScript'], (script) => scripts.push(script));
  onCall(page, LASTING, retire);
  for (const device of [page.keyboard, page.mouse]) onCall(device, ['down'], retire);
  return {
    page,
    retire,
    isReusable: () => isReusable && !page.isClosed(),
    /** Undoes what a test has done to the tab. The context's init scripts must have been removed. */
    async reset() {
      for (const event of page.eventNames())
        for (const listener of page.listeners(event))
          if (!ownListeners.has(listener)) page.off(event, listener);
      for (const script of await Promise.all(scripts.splice(0))) await script.dispose();
      await page.goto(IDLE_PAGE);
      await page.evaluate(() => {
        sessionStorage.clear();
        window.name = '';
      });
      // Not opened earlier, because a second session loses the emulation of print when the tab first enters the site.
      const devTools = await devToolsOf(page);
      await devTools.send('Page.resetNavigationHistory');
      await page.mouse.move(-1, -1);
      await page.setViewportSize(viewport);
      await page.emulateMedia({
        media: null,
        colorScheme: options.colorScheme ?? 'light',
        contrast: options.contrast ?? 'no-preference',
        forcedColors: options.forcedColors ?? 'none',
        reducedMotion: options.reducedMotion ?? 'no-preference',
      });
    },
  };
}
