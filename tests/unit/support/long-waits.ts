/**
 * Gives `vi.waitFor` and `vi.waitUntil` the long timeout that vitest.config.ts sets for `expect.poll`. Vitest has no
 * setting for theirs, and a busy machine exceeds its one second.
 */
import { vi } from 'vitest';

/** In real time. It is shorter than a test's timeout, so that a wait that fails still reports its last error. */
export const WAIT_MS = 120_000;

// This file runs for each test file, and they all share one `vi`.
for (const name of ['waitFor', 'waitUntil']) {
  const wait = vi[name].original ?? vi[name];
  const waitLong = (check, options = {}) =>
    wait(check, typeof options === 'number' ? options : { timeout: WAIT_MS, ...options });
  vi[name] = Object.assign(waitLong, { original: wait });
}
