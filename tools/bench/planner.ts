/**
 * Measures "Plan a cluster" on a throttled CPU and network: its scripts, the time from an empty cache until it answers,
 * and the time from each changed value to the painted result.
 */
import { openThrottledPage, withBrowser } from './browser.ts';
import { SCRIPT_KB } from './budgets.ts';
import { pause, repetitions, WARM_UPS } from './effort.ts';
import { type Load, loadOnce, RUNS, summary } from './first-figure.ts';
import { quantile } from './measure.ts';

const PAGE = '/tools/plan-a-cluster/';
const TARGETS = { jsBytes: 1000 * SCRIPT_KB['plan-a-cluster'], changeMs: 100 };
/** Fields and what is entered, from a tiny workload to the largest and beyond. Each entry changes the result. */
const CHANGES = [
  ['vms', ['1', '7', '45', '200', '12']],
  ['memoryGb', ['8', '700 GB', '4 TB', '5 TB', '96']],
  ['dataTb', ['50 GB', '17,5', '200 TB', '83 TiB', '3']],
  ['rpoMinutes', ['0', '2', '1440']],
  ['rtoMinutes', ['1', '1440', '30']],
] as const;

/** Runs in the page: enters a value, and returns the time until the frame with its result has been painted. */
async function timeChange([name, value]: readonly [string, string]): Promise<number> {
  const field = document.querySelector<HTMLInputElement>(`#plan-${name}`);
  const result = (): string | undefined => document.querySelector('.plan')?.textContent;
  if (!field) throw new Error(`The planner has no field ${name}.`);
  const [before, startMs] = [result(), performance.now()];
  field.value = value;
  field.dispatchEvent(new Event(field.tagName === 'SELECT' ? 'change' : 'input', { bubbles: true }));
  await new Promise(requestAnimationFrame);
  await new Promise((resolve) => setTimeout(resolve));
  if (result() === before) throw new Error(`${value} in ${name} has changed nothing.`);
  return performance.now() - startMs;
}

/** Runs in the page: changes a limit as soon as the planner runs. */
async function changeFirstLimit(): Promise<void> {
  const limit = (): HTMLSelectElement | null =>
    document.querySelector('astro-island:not([ssr]) #plan-rpoMinutes');
  let field = limit();
  for (; !field; field = limit()) await new Promise(requestAnimationFrame);
  const drawnMs = performance.now();
  field.value = '0';
  field.dispatchEvent(new Event('change', { bubbles: true }));
  await new Promise(requestAnimationFrame);
  setTimeout(() => console.log(`answered ${drawnMs} ${performance.now()}`));
}

export function measurePlanner(base: string) {
  return withBrowser(async (browser) => {
    const loads: Load[] = [];
    for (let run = 0; run < WARM_UPS + RUNS; run++)
      loads.push(await loadOnce(browser, base + PAGE, changeFirstLimit));
    const times: number[] = [];
    for (let run = 0; run < repetitions(3); run++) {
      const { page } = await openThrottledPage(browser);
      await page.goto(base + PAGE);
      await page.locator('astro-island:not([ssr]) .plan').waitFor();
      for (const [name, values] of CHANGES)
        for (const value of values) {
          await pause(200);
          times.push(await page.evaluate(timeChange, [name, value] as const));
        }
      await page.close();
    }
    const [medianMs, p95Ms, worstMs] = [0.5, 0.95, 1].map((share) => Math.round(quantile(times, share)));
    return {
      targets: TARGETS,
      firstAnswer: summary(loads),
      change: { count: times.length, medianMs, p95Ms, worstMs },
    };
  });
}
