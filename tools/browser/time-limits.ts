/**
 * The time limits of all Playwright tests. They end a test that hangs and say nothing about speed, which the benchmark
 * measures: a replay that takes two seconds on an idle machine can take twenty on a busy one.
 */
import type { PlaywrightTestConfig } from '@playwright/test';

const WAIT_MS = 90_000;

export const TIME_LIMITS = {
  timeout: 420_000,
  expect: { timeout: WAIT_MS, toPass: { timeout: WAIT_MS } },
  // Each failure waits out its limit, so a broken site would otherwise take hours to fail.
  maxFailures: 20,
} satisfies PlaywrightTestConfig;
