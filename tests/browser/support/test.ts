/**
 * `test` with a browser context that tests with the same options share, so that the site's files stay cached and
 * compiled. Each test still gets a new tab and empty storage. Tests of loading or storage set `sharesContext: false`.
 */
import type { Browser } from '@playwright/test';
import { test as base } from './network.ts';

/** Methods whose effect would outlast the test. A context is not reused after a call of one. */
const LASTING = {
  context: [
    'route',
    'setOffline',
    'exposeFunction',
    'exposeBinding',
    'setExtraHTTPHeaders',
    'addCookies',
    'close',
  ],
  clock: ['install', 'setFixedTime', 'setSystemTime', 'pauseAt', 'fastForward', 'runFor'],
};

function onCall(object: object, names: readonly string[], listener: (result) => unknown): void {
  for (const name of names) {
    const method = object[name].bind(object);
    object[name] = (...args) => {
      const result = method(...args);
      listener(result);
      return result;
    };
  }
}

async function openSharedContext(browser: Browser, permissions: string[] = []) {
  const context = await browser.newContext();
  // This tab runs no script, and keeps the site's process alive.
  const keeper = await context.newPage();
  await keeper.goto('/favicon.svg');
  const scripts = [];
  let isReusable = true;
  const retire = () => {
    isReusable = false;
  };
  onCall(context, ['addInitScript'], (script) => scripts.push(script));
  onCall(context, LASTING.context, retire);
  onCall(context.clock, LASTING.clock, retire);
  context.on('serviceworker', retire);
  return {
    context,
    isReusable: () => isReusable,
    async closeTabs() {
      for (const page of context.pages()) if (page !== keeper) await page.close();
    },
    async reset() {
      for (const script of await Promise.all(scripts.splice(0))) await script.dispose();
      await context.clearPermissions();
      if (permissions.length > 0) await context.grantPermissions(permissions);
      await keeper.evaluate(() => localStorage.clear());
    },
  };
}

/**
 * The contexts of this worker by their options, with the last used one at the end. Playwright starts a new worker after
 * a failure, so a failed test passes nothing on.
 */
const idleContexts = new Map<string, Awaited<ReturnType<typeof openSharedContext>>>();

/** Each holds a process of its own. */
const IDLE_CONTEXTS_MAX = 3;

export const test = base.extend<{ sharesContext: boolean }>({
  sharesContext: [true, { option: true }],
  context: async ({ browser, sharesContext, permissions, actionTimeout, _combinedContextOptions }, use) => {
    if (!sharesContext) {
      await using context = await browser.newContext();
      await use(context);
      return;
    }
    const options = JSON.stringify([actionTimeout, _combinedContextOptions]);
    const idle = idleContexts.get(options);
    idleContexts.delete(options);
    await idle?.reset();
    const shared = idle ?? (await openSharedContext(browser, permissions));
    await use(shared.context);
    await shared.closeTabs();
    if (shared.isReusable()) idleContexts.set(options, shared);
    else await shared.context.close();
    for (const [key, { context }] of [...idleContexts].slice(0, -IDLE_CONTEXTS_MAX)) {
      idleContexts.delete(key);
      await context.close();
    }
  },
});
