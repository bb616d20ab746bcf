/** After a key press or on a busy computer, Chromium may report no idle time until it next draws the page. */
export const LONGEST_WAIT_MS = 3000;

/** Resolves at the first idle moment after `delayMs`. Safari reports no idle time and relies on the delay alone. */
export async function idleAfter(delayMs: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, delayMs));
  if ('requestIdleCallback' in globalThis)
    await new Promise((resolve) => requestIdleCallback(resolve, { timeout: LONGEST_WAIT_MS }));
}
