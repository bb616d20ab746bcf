import { availableParallelism } from 'node:os';
import { defineConfig } from '@playwright/test';
import {
  FONTS_ENV,
  findChromium,
  INTRANET_HOST,
  NO_PIXELS_FLAGS,
  SHARED_PROCESS_FLAGS,
  TEST_FLAGS,
} from './tools/browser/chromium.ts';
import { TEST_LIMIT_MS, WAIT_LIMIT_MS } from './tools/browser/time-limits.ts';

Object.assign(process.env, FONTS_ENV);

const port = Number(process.env.QUORATE_PORT ?? 4329);
/** Set it to test a site that is served already; otherwise the built `dist` is served. */
const served = process.env.QUORATE_URL;

export default defineConfig({
  testDir: 'tests/browser',
  // Node loads the product's TypeScript itself, which is faster than transforming it.
  build: { external: ['**/src/**/*.ts'] },
  fullyParallel: true,
  // With fewer, the cores are partly idle while tests wait for the page.
  workers: 2 * availableParallelism(),
  timeout: TEST_LIMIT_MS,
  expect: { timeout: WAIT_LIMIT_MS, toPass: { timeout: WAIT_LIMIT_MS } },
  reporter: process.env.CI ? [['list']] : [['line']],
  use: {
    baseURL: served ?? `http://localhost:${port}`,
    launchOptions: {
      executablePath: findChromium(),
      args: [
        ...TEST_FLAGS,
        ...NO_PIXELS_FLAGS,
        ...SHARED_PROCESS_FLAGS,
        '--no-proxy-server',
        `--host-resolver-rules=MAP ${INTRANET_HOST} localhost`,
      ],
    },
    locale: 'de-DE',
    actionTimeout: WAIT_LIMIT_MS,
    navigationTimeout: WAIT_LIMIT_MS,
  },
  webServer: served
    ? undefined
    : {
        command: `node tools/browser/serve-dist.ts ${port}`,
        // The server deletes its temporary copy of the site when it is asked to stop.
        gracefulShutdown: { signal: 'SIGTERM', timeout: 10_000 },
        url: `http://localhost:${port}/`,
        // A server that a killed run has left behind would serve its copy of an older site.
        reuseExistingServer: false,
        stdout: 'ignore',
        timeout: WAIT_LIMIT_MS,
      },
});
