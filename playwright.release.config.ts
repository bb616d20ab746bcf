/** The release tests. They use what the earlier steps of their suite wrote to `build/`. */
import { defineConfig } from '@playwright/test';
import { FONTS_ENV, findChromium, TEST_FLAGS } from './tools/browser/chromium.ts';

Object.assign(process.env, FONTS_ENV);

const SECOND_BUILD = 'rebuild.spec.ts';

export default defineConfig({
  testDir: 'tests/release',
  fullyParallel: true,
  // Most of these tests wait for a server, a timer or another browser's frames.
  workers: 3,
  // If the second build began late, it would end long after all other tests.
  projects: [
    { name: 'second build', testMatch: SECOND_BUILD },
    { name: 'release', testIgnore: SECOND_BUILD },
  ],
  timeout: 180_000,
  expect: { timeout: 30_000 },
  reporter: [['list']],
  use: {
    launchOptions: { executablePath: findChromium(), args: TEST_FLAGS },
    viewport: { width: 1366, height: 768 },
    actionTimeout: 30_000,
  },
});
