/** The `network` fixture. Use it instead of `page.route`: its handlers never outlive a test. */
import { test as base } from '@playwright/test';

/** A glob or regular expression, as for `page.route`. */
type UrlPattern = string | RegExp;

interface Download {
  readonly path: string;
  readonly body: string;
}

type Filter = (download: Download) => boolean | Promise<boolean>;

export interface Network {
  /** Delays matching responses until the returned function is called. */
  hold(pattern: UrlPattern, filter?: Filter): Promise<() => void>;
  /** Fails matching requests until the returned function is called. */
  fail(pattern: UrlPattern, filter?: Filter): Promise<() => void>;
}

export const test = base.extend<{ network: Network }>({
  network: async ({ page }, use) => {
    const releases: (() => void)[] = [];
    const handlers: Promise<void>[] = [];

    async function intercept(action: keyof Network, pattern: UrlPattern, filter?: Filter) {
      const released = Promise.withResolvers<void>();
      let isActive = true;
      const release = () => {
        isActive = false;
        released.resolve();
      };
      releases.push(release);
      // Use Node's fetch, because a response from `route.fetch()` is disposed when the browser context closes.
      const matches = async (url: string) =>
        !filter || filter({ path: new URL(url).pathname, body: await (await fetch(url)).text() });
      await page.route(pattern, (route) => {
        const handle = async () => {
          if (!isActive || !(await matches(route.request().url()))) return route.fallback();
          if (action === 'fail') return route.abort();
          await released.promise;
          return route.fallback();
        };
        const handled = handle();
        handlers.push(handled);
        return handled;
      });
      return release;
    }

    await use({
      hold: (pattern, filter) => intercept('hold', pattern, filter),
      fail: (pattern, filter) => intercept('fail', pattern, filter),
    });

    for (const release of releases) release();
    await Promise.all(handlers);
  },
});
