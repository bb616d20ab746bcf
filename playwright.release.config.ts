/** The release tests. They use what the earlier steps of their suite wrote to `build/`. */
import { defineConfig } from '@playwright/test';
import { FONTS_ENV, findChromium, TEST_FLAGS } from './tools/browser/chromium.ts';

Object.assign(process.env, FONTS_ENV);

export default defineConfig({
  testDir: 'tests/release',
  fullyParallel: true,
  // Most of these tests wait for a server, a timer or another browser's frames.
  workers: 3,
  timeout: 180_000,
  expect: { timeout: 30_000 },
  reporter: [['list']],
  use: {
    launchOptions: { executablePath: findChromium(), args: TEST_FLAGS },
    viewport: { width: 1366, height: 768 },
    actionTimeout: 30_000,
  },
});
