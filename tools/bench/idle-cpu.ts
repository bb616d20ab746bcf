/** Measures the main-thread load of an idle page on a throttled CPU. */
import type { Browser, ViewportSize } from '@playwright/test';
import { CPU_SLOWDOWN, LAPTOP, withBrowser } from './browser.ts';

const SETTLE_MS = 2000;
const WATCH_MS = 6000;

interface Case {
  readonly viewport: ViewportSize;
  readonly hasWebInterface?: boolean;
}

const CASES: Readonly<Record<string, Case>> = {
  sandbox: LAPTOP,
  'web interface': { ...LAPTOP, hasWebInterface: true },
  phone: { viewport: { width: 390, height: 844 } },
};

async function busyPercent(
  browser: Browser,
  base: string,
  { viewport, hasWebInterface }: Case,
): Promise<number> {
  const page = await browser.newPage({ viewport });
  await page.goto(`${base}/en/sandbox/`, { waitUntil: 'networkidle' });
  if (hasWebInterface) await page.locator('[data-control="tab:PMX1"]').click();
  await page.waitForTimeout(SETTLE_MS);
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', CPU_SLOWDOWN);
  await session.send('Performance.enable');
  await page.waitForTimeout(WATCH_MS);
  const { metrics } = await session.send('Performance.getMetrics');
  await page.close();
  const busyMs = 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  return Math.round((1000 * busyMs) / WATCH_MS) / 10;
}

/**
 * Measures the sandbox in each layout while its clock runs at the default speed. `otherBase` is a second site to
 * compare with.
 */
export function measureIdleCpu(base: string, otherBase?: string): Promise<Record<string, unknown>> {
  return withBrowser(async (browser) => {
    const results: Record<string, unknown> = {};
    for (const [name, one] of Object.entries(CASES)) {
      results[name] = {
        busyPercent: await busyPercent(browser, base, one),
        beside: otherBase && (await busyPercent(browser, otherBase, one)),
      };
    }
    return results;
  });
}
