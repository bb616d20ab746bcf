/**
 * Measures the time from opening a page with an empty cache to its first response to input, on a throttled CPU and
 * network.
 */
import type { Browser } from '@playwright/test';
import { openThrottledPage, withBrowser } from './browser.ts';
import { COLD_LOAD_CASES, type ColdLoadCase, playCase } from './cold-load-cases.ts';
import { repetitions, WARM_UPS } from './effort.ts';
import { named, quantile } from './measure.ts';
import { weightOf } from './page-weights.ts';

const RUNS = repetitions(5);

async function loadOnce(browser: Browser, base: string, one: ColdLoadCase) {
  const { page, responses, session } = await openThrottledPage(browser);
  await session.send('Performance.enable');
  await page.addInitScript(playCase, one);
  const [message] = await Promise.all([
    page.waitForEvent('console', (one) => one.text().startsWith('output ')),
    page.goto(base + one.path, { waitUntil: 'commit' }),
  ]);
  const { metrics } = await session.send('Performance.getMetrics');
  const cpuMs = Math.round(1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN));
  const elements = await page.evaluate(() => document.querySelectorAll('*').length);
  const { jsBytes, files } = await weightOf(one.path, [...responses]);
  await page.close();
  return {
    ms: Math.round(Number(message.text().split(' ')[1])),
    cpuMs,
    counts: { jsBytes, files, elements },
  };
}

type Load = Awaited<ReturnType<typeof loadOnce>>;

/**
 * Summarises the runs after the warm-up.
 * `cpuMs` is the main thread's CPU time, which includes the slow-down.
 */
function summary(all: readonly Load[]) {
  const loads = all.slice(WARM_UPS);
  const runsMs = loads.map(({ ms }) => ms);
  const cpuTimes = loads.map(({ cpuMs }) => cpuMs);
  return { medianMs: quantile(runsMs, 0.5), runsMs, cpuMs: quantile(cpuTimes, 0.5), ...loads[0]?.counts };
}

/**
 * Measures one case several times. Its runs alternate with those of its reference page and of the site at `otherBase`,
 * so that all see the same load on the machine.
 */
async function measureCase(browser: Browser, one: ColdLoadCase, base: string, otherBase?: string) {
  const baseLoads: Load[] = [];
  const referenceLoads: Load[] = [];
  const comparisonLoads: Load[] = [];
  const isInOther = otherBase && (await fetch(otherBase + one.path)).ok;
  const otherPath = isInOther ? one.path : (one.olderPath ?? one.path);
  for (let run = 0; run < WARM_UPS + RUNS; run++) {
    baseLoads.push(await loadOnce(browser, base, one));
    if (one.referencePath)
      referenceLoads.push(await loadOnce(browser, base, { ...one, path: one.referencePath }));
    if (otherBase) comparisonLoads.push(await loadOnce(browser, otherBase, { ...one, path: otherPath }));
  }
  const [result, reference, beside] = [summary(baseLoads), summary(referenceLoads), summary(comparisonLoads)];
  return {
    ...result,
    ...(one.referencePath && { reference, referenceRatio: result.medianMs / reference.medianMs }),
    ...(otherBase && { beside, ratio: result.medianMs / beside.medianMs }),
  };
}

/**
 * Measures the site at `base`, optionally compared with the one at `otherBase`. `only` selects the cases whose path
 * and name contain that text.
 */
export function measureColdLoad(base: string, otherBase?: string, only = '') {
  return withBrowser(async (browser) => {
    const results: Record<string, unknown> = {};
    for (const one of COLD_LOAD_CASES) {
      const name = `${one.path} ${one.name}`;
      if (name.includes(only))
        results[name] = await named(name, () => measureCase(browser, one, base, otherBase));
    }
    return results;
  });
}
