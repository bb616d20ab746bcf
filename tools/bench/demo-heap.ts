/**
 * Plays the whole live demo in a browser, and measures the JavaScript heap at its peak and after garbage collection.
 */
import { loadExercise } from '../../src/site/exercises/index.ts';
import { LAPTOP, withBrowser } from './browser.ts';

export function measureDemoHeap(base: string) {
  return withBrowser(async (browser) => {
    const { steps } = await loadExercise('live-demo');
    const page = await browser.newPage(LAPTOP);
    page.setDefaultTimeout(120_000);
    const session = await page.context().newCDPSession(page);
    const heapBytes = async () => (await session.send('Runtime.getHeapUsage')).usedSize;
    await page.goto(`${base}/en/demo/#live-demo?live-demo=step:look-around,version:whole`);
    await page.locator('.demo[data-phase=ready]').waitFor();
    await page.getByRole('button', { name: 'Run step', exact: true }).focus();
    let peakBytes = 0;
    for (const { id } of steps) {
      // The first press starts the step, and the second skips to its result.
      await Promise.all([page.keyboard.press('Enter'), page.keyboard.press('Enter')]);
      await page.locator(`.demo[data-step="${id}"][data-phase=done]`).waitFor();
      peakBytes = Math.max(peakBytes, await heapBytes());
    }
    await session.send('HeapProfiler.collectGarbage');
    return { steps: steps.length, peakBytes, retainedBytes: await heapBytes() };
  });
}
