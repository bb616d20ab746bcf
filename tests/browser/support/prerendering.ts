/**
 * Tabs of a browser that prerenders. They use the DevTools protocol directly, because on a busy machine Puppeteer's
 * `Page` loses its frame when a prerendered page replaces it.
 */
import { test as base, expect } from '@playwright/test';
import type { CDPSession } from 'puppeteer-core';
import { launchPrerenderingBrowser, onNewPage } from '#tools/browser/prerendering.ts';

export const STARTED = "!!$('astro-island:not([ssr]) .wb')";
const OFTEN = { intervals: [200] };

function tabOf(session: CDPSession, baseURL: string) {
  /** Evaluates code in which `$` is `querySelector`. */
  const run = async (code: string) => {
    const expression = `{ const $ = (selector) => document.querySelector(selector); ${code} }`;
    const { result, exceptionDetails } = await session.send('Runtime.evaluate', {
      expression,
      returnByValue: true,
    });
    if (exceptionDetails) throw new Error(result.description);
    return result.value;
  };
  const poll = (code: string) => expect.poll(() => run(code).catch(String), OFTEN);
  return {
    run,
    poll,
    async open(path: string) {
      await session.send('Page.navigate', { url: baseURL + path });
      await poll("document.readyState === 'complete' && location.pathname").toBe(path);
    },
    async hover(selector: string) {
      await run(`$('${selector}').scrollIntoView({ block: 'center', behavior: 'instant' })`);
      const { x, y } = await run(`$('${selector}').getBoundingClientRect().toJSON()`);
      await session.send('Input.dispatchMouseEvent', { type: 'mouseMoved', x: x + 5, y: y + 5 });
    },
    async enter(selector: string, text: string) {
      await session.send('Page.bringToFront');
      await run(`$('${selector}').focus()`);
      await session.send('Input.insertText', { text });
      await session.send('Input.dispatchKeyEvent', {
        type: 'keyDown',
        key: 'Enter',
        windowsVirtualKeyCode: 13,
      });
    },
    async followTo(prepared) {
      await session.send('Page.bringToFront');
      // This page may be gone before it answers.
      await run("$('a[data-prerender]').click()").catch(String);
      await prepared.poll('document.prerendering').toBe(false);
    },
  };
}

export type Tab = ReturnType<typeof tabOf>;

export const test = base.extend({
  tabs: async ({ baseURL }, use) => {
    await using browser = await launchPrerenderingBrowser();
    const [opened, prerendered]: Tab[][] = [[], []];
    await onNewPage(browser, (session, isPrerendered) =>
      (isPrerendered ? prerendered : opened).push(tabOf(session, baseURL)),
    );
    await use({
      async create() {
        await browser.newPage();
        await expect.poll(() => opened.length).toBeGreaterThan(0);
        return opened.pop();
      },
      /** Waits until the page that was prerendered last is the one at `path`, and has started. */
      async prepared(path: string, isReady = STARTED) {
        const code = `document.prerendering && ${isReady} && location.pathname`;
        await expect.poll(() => prerendered.at(-1)?.run(code).catch(String), OFTEN).toBe(path);
        return prerendered.at(-1);
      },
    });
  },
});
