/**
 * `test` with a browser context and a tab that tests with the same options share, so that the site's files stay cached
 * and compiled. Each test still starts with empty storage and history. Tests of loading or storage set
 * `sharesContext: false`.
 */
import type { Browser, BrowserContextOptions } from '@playwright/test';
import { test as base } from './network.ts';
import { onCall } from './on-call.ts';
import { IDLE_PAGE, openSharedTab } from './shared-tab.ts';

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

async function openSharedContext(browser: Browser, options: BrowserContextOptions) {
  const context = await browser.newContext();
  // This tab keeps the site's process alive.
  const keeper = await context.newPage();
  await keeper.goto(IDLE_PAGE);
  const scripts = [];
  let tab: Awaited<ReturnType<typeof openSharedTab>> | undefined;
  let isReusable = true;
  const retire = () => {
    isReusable = false;
  };
  onCall(context, ['addInitScript'], (script) => scripts.push(script));
  onCall(context, LASTING.context, retire);
  onCall(context.clock, LASTING.clock, retire);
  onCall(context, ['newCDPSession'], () => tab?.retire());
  context.on('serviceworker', retire);
  return {
    context,
    isReusable: () => isReusable,
    async page() {
      tab ??= await openSharedTab(context, options);
      return tab.page;
    },
    async close() {
      // After a failure, Playwright describes the context's first tab, which should be the test's.
      await keeper.close();
      await context.close();
    },
    async reset() {
      if (!tab?.isReusable()) tab = undefined;
      for (const page of context.pages()) if (page !== keeper && page !== tab?.page) await page.close();
      for (const script of await Promise.all(scripts.splice(0))) await script.dispose();
      await tab?.reset();
      await context.clearPermissions();
      if (options.permissions?.length) await context.grantPermissions(options.permissions);
      await keeper.evaluate(() => localStorage.clear());
    },
  };
}

type SharedContext = Awaited<ReturnType<typeof openSharedContext>>;

/** The contexts of this worker by their options, with the last used one at the end. */
const idleContexts = new Map<string, SharedContext>();

/** Each holds a process of its own. */
const IDLE_CONTEXTS_MAX = 4;

export const test = base.extend<{ sharesContext: boolean; shared: SharedContext | undefined }>({
  sharesContext: [true, { option: true }],
  shared: async ({ browser, sharesContext, _combinedContextOptions: options }, use, info) => {
    if (!sharesContext) return use(undefined);
    const key = JSON.stringify(options);
    const shared = idleContexts.get(key) ?? (await openSharedContext(browser, options));
    idleContexts.delete(key);
    await use(shared);
    if (info.status !== 'passed' || !shared.isReusable()) return shared.close();
    await shared.reset();
    idleContexts.set(key, shared);
    for (const [oldest, { context }] of [...idleContexts].slice(0, -IDLE_CONTEXTS_MAX)) {
      idleContexts.delete(oldest);
      await context.close();
    }
  },
  context: async ({ browser, shared }, use) => {
    if (shared) return use(shared.context);
    await using context = await browser.newContext();
    await use(context);
  },
  page: async ({ context, shared }, use) => use(await (shared?.page() ?? context.newPage())),
});
