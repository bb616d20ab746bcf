/** Measures the time from releasing the demo's seek bar until the step is painted, without CPU throttling. */
import type { Browser } from '@playwright/test';
import { LAPTOP, withBrowser } from './browser.ts';
import { quantile } from './measure.ts';

/** The pause between seeks, which lets the cluster picture and the timeline finish rendering. */
const PAUSE_MS = 500;
/**
 * The number of seeks before one longer pause, in which the page starts loading the shell's programs and the full
 * terminal. The following seeks compete with that loading.
 */
const EARLY_SEEKS = 6;
const LOADING_PAUSE_MS = 1100;

/** A seek to the middle of a step paints its start, and then performs the step up to that point. */
const CASES = {
  typed: { form: 'type', position: { x: 1, y: 3 } },
  clicked: { form: 'click', position: { x: 1, y: 3 } },
  typedMidStep: { form: 'type', position: undefined },
} as const;

type SeekCase = (typeof CASES)[keyof typeof CASES];

interface SeekTimes {
  readonly seeks: number;
  readonly medianMs: number;
  readonly maxMs: number;
  /** The highest main-thread CPU time of any seek. On a busy machine it is more reliable than the elapsed times. */
  readonly maxCpuMs: number;
  readonly slowest: string | undefined;
}

/**
 * Runs in the page: times the next seek until `step` is painted. The promise is wrapped in an object so that
 * Playwright does not await it.
 */
function timeNextSeek(step: string): { readonly ms: Promise<number> } {
  const measure = async (): Promise<number> => {
    const { timeStamp } = await new Promise<Event>((resolve) =>
      addEventListener('pointerup', resolve, { once: true, capture: true }),
    );
    while (!document.querySelector(`.demo[data-step="${step}"]:not([data-phase=loading])`))
      await new Promise(requestAnimationFrame);
    // The cluster picture is drawn in a separate task.
    await new Promise((resolve) => setTimeout(resolve));
    await new Promise(requestAnimationFrame);
    await new Promise((resolve) => setTimeout(resolve));
    return Math.round(performance.now() - timeStamp);
  };
  return { ms: measure() };
}

/**
 * Seeks to every step once, alternating between the two ends of the bar. Only the first step is cached. `form`
 * selects whether the demo types commands (`type`) or uses the web interface (`click`).
 */
async function measureCase(browser: Browser, base: string, { form, position }: SeekCase): Promise<SeekTimes> {
  const page = await browser.newPage(LAPTOP);
  await page.goto(`${base}/en/demo/#live-demo?live-demo=step:look-around,version:whole,form:${form}`);
  await page.locator('.demo[data-phase=ready]').waitFor();
  const remainingSteps = await page
    .locator('.seek-step')
    .evaluateAll((cells) => cells.map(({ dataset }) => dataset.id));
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const cpuMs = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
  };
  let maxCpuMs = 0;
  const times = new Map<string, number>();
  for (let step = remainingSteps.pop(); step; step = remainingSteps.reverse().pop()) {
    const timer = await page.evaluateHandle(timeNextSeek, step);
    const cpuBeforeMs = await cpuMs();
    await page.locator(`.seek-step[data-id="${step}"]`).click({ position, force: true });
    times.set(step, await timer.evaluate(({ ms }) => ms));
    maxCpuMs = Math.max(maxCpuMs, Math.round((await cpuMs()) - cpuBeforeMs));
    await page.waitForTimeout(times.size === EARLY_SEEKS ? LOADING_PAUSE_MS : PAUSE_MS);
  }
  await page.close();
  const maxMs = Math.max(...times.values());
  const slowest = [...times].find(([, ms]) => ms === maxMs)?.[0];
  return { seeks: times.size, medianMs: quantile([...times.values()], 0.5), maxMs, maxCpuMs, slowest };
}

/** Measures each case, and then the same case in the build at `besideBase`, if there is one. */
export function measureDemoSeeks(base: string, besideBase?: string): Promise<Record<string, SeekTimes>> {
  return withBrowser(async (browser) => {
    const results: Record<string, SeekTimes> = {};
    for (const [name, seekCase] of Object.entries(CASES)) {
      results[name] = await measureCase(browser, base, seekCase);
      if (besideBase) results[`${name}Beside`] = await measureCase(browser, besideBase, seekCase);
    }
    return results;
  });
}
