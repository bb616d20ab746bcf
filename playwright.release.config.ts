/** The release tests. They use what the earlier steps of their suite wrote to `build/`. */
import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import { FONTS_ENV, findChromium, TEST_FLAGS } from './tools/browser/chromium.ts';
import { TEST_LIMIT_MS, WAIT_LIMIT_MS } from './tools/browser/time-limits.ts';

Object.assign(process.env, FONTS_ENV);

const SECOND_BUILD = 'rebuild.spec.ts';

export default defineConfig({
  testDir: 'tests/release',
  fullyParallel: true,
  // Most of these tests wait for a server, a timer or another browser's frames.
  workers: availableParallelism() + 1,
  // If the second build began late, it would end long after all other tests.
  projects: [
    { name: 'second build', testMatch: SECOND_BUILD },
    { name: 'release', testIgnore: SECOND_BUILD },
  ],
  timeout: TEST_LIMIT_MS,
  expect: { timeout: WAIT_LIMIT_MS, toPass: { timeout: WAIT_LIMIT_MS } },
  reporter: [['list']],
  use: {
    launchOptions: { executablePath: findChromium(), args: TEST_FLAGS },
    viewport: { width: 1366, height: 768 },
    actionTimeout: WAIT_LIMIT_MS,
    navigationTimeout: WAIT_LIMIT_MS,
  },
});
