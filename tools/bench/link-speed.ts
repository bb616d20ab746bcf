/** Measures the longest main-thread task while a share link is opened, refused or cancelled. */
import type { Browser, Page } from '@playwright/test';
import { LAPTOP, withBrowser } from './browser.ts';
import { LINK_CASES, type LinkCase } from './link-cases.ts';

const CANCEL_AFTER_MS = 20_000;
/**
 * How long the Cancel button must be absent for loading to count as finished. It exceeds the delay before a page
 * shows its progress.
 */
const QUIET_MS = 2000;
const NOTICES = '.scene-notice p, .widget-notice, .widget-broken, .field-issue, [role=alert]';

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** Wall-clock duration (`dur`) and thread CPU time (`tdur`), in microseconds. */
  readonly dur?: number;
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

function longestTask(events: readonly TraceEvent[]) {
  const threadOf = ({ pid, tid }: TraceEvent) => `${pid} ${tid}`;
  const main = new Set(events.filter(({ args }) => args?.name === 'CrRendererMain').map(threadOf));
  const tasks = events.filter((event) => event.name === 'RunTask' && main.has(threadOf(event)));
  if (tasks.length === 0) throw new Error('The trace has no tasks.');
  const longest = (key: 'dur' | 'tdur') =>
    Math.round(tasks.reduce((max, task) => Math.max(max, task[key] ?? 0), 0) / 1000);
  return { taskMs: longest('dur'), taskCpuMs: longest('tdur') };
}

/**
 * Waits until the page has finished loading the link, which is when its Cancel button stays away. Presses that button
 * after `cancelAfterMs`, and returns whether it did.
 */
async function finishOrCancel(page: Page, cancelAfterMs: number): Promise<boolean> {
  const cancel = page.getByRole('button', { name: 'Cancel', exact: true }).first();
  const started = Date.now();
  let isCancelled = false;
  for (let quietMs = 0; quietMs < QUIET_MS; quietMs += 250) {
    await page.waitForTimeout(250);
    if (!(await cancel.isVisible())) continue;
    quietMs = 0;
    if (Date.now() - started < cancelAfterMs) continue;
    // The button may disappear at any moment.
    await cancel.evaluateAll((buttons: HTMLElement[]) => buttons[0]?.click());
    isCancelled = true;
  }
  return isCancelled;
}

async function measureLink(browser: Browser, base: string, { path, stored = {}, isAwaited }: LinkCase) {
  const page = await browser.newPage(LAPTOP);
  page.setDefaultTimeout(120_000);
  await page.addInitScript((items) => {
    for (const [key, value] of Object.entries(items)) sessionStorage.setItem(key, value);
  }, stored);
  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] });
  const response = await page.goto(base + path, { waitUntil: 'networkidle' });
  if (!response?.ok()) throw new Error(`${path.slice(0, 100)} was not found.`);
  const isCancelled = await finishOrCancel(page, isAwaited ? Number.POSITIVE_INFINITY : CANCEL_AFTER_MS);
  const notice = (await page.locator(NOTICES).filter({ visible: true }).allInnerTexts())
    .join(' ')
    .trim()
    .slice(0, 200);
  const trace: { traceEvents: TraceEvent[] } = JSON.parse((await browser.stopTracing()).toString());
  await page.close();
  return { ...longestTask(trace.traceEvents), isCancelled, notice };
}

/** Measures each link case whose name contains `only` on the site at `base`. */
export function measureLinks(base: string, only = '') {
  const cases = Object.entries(LINK_CASES).filter(([name]) => name.includes(only));
  if (cases.length === 0) throw new Error(`No link case matches '${only}'.`);
  return withBrowser(async (browser) => {
    const results: Record<string, Awaited<ReturnType<typeof measureLink>>> = {};
    for (const [name, make] of cases) results[name] = await measureLink(browser, base, make());
    return { longestTaskMs: Math.max(...Object.values(results).map(({ taskMs }) => taskMs)), cases: results };
  });
}
