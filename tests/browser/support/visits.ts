/** `test`, noting the pages that each test opens. `npm test -- changed` picks tests by them. */
import { test as base } from '@playwright/test';
import { EVERY_PAGE, pageAt, VISITS } from '../../../tools/test/changed/visits.ts';

const visited = new Set<string>();

/** For a test whose result depends on a page that it does not always open, such as `/labs/lab-01/`. */
export function dependsOnPage(page: string): void {
  visited.add(page);
}

/** For a test of the search, for example. */
export const dependsOnEveryPage = (): void => dependsOnPage(EVERY_PAGE);

export const test = base.extend<{ visits: undefined }>({
  browser: [
    async ({ browser }, use) => {
      browser.on('context', (context) =>
        context.on('framenavigated', (frame) => {
          const page = pageAt(frame.url());
          if (page) visited.add(page);
        }),
      );
      await use(browser);
    },
    { scope: 'worker' },
  ],
  request: async ({ request }, use) => {
    dependsOnEveryPage();
    await use(request);
  },
  visits: [
    async ({ baseURL: _ }, use, info) => {
      await use(undefined);
      info.annotations.push({ type: VISITS, description: [...visited].join(' ') });
      visited.clear();
    },
    { auto: true },
  ],
});
