/** Measures the sandbox's input latency while its cluster runs at 60×, with the CPU throttled to a quarter. */
import type { Browser, Locator, Page } from '@playwright/test';
import { CPU_SLOWDOWN, LAPTOP, withBrowser } from './browser.ts';
import { quantile } from './measure.ts';

const ROUNDS = 8;
/** Pause between two inputs. No user is faster, and the page needs time to paint a frame. */
const INPUT_PAUSE_MS = 100;
export const LONG_TIMEOUT = { timeout: 120_000 };

export interface InteractionSpeed {
  readonly interactions: number;
  /** From a key press or click to the next painted frame, in milliseconds. */
  readonly medianMs: number;
  readonly p95Ms: number;
  readonly worstMs: number;
  /** Simulated seconds per real second during the measurement: 60 if the computer keeps up. */
  readonly pace: number;
}

declare global {
  interface Window {
    /** Duration of the longest event of each interaction, by interaction id. */
    quorateInteractions?: Map<number, number>;
  }
}

/** Runs in the page: records the duration of each interaction that takes at least one frame. */
function watchInteractions(): void {
  const seen = new Map<number, number>();
  const everyFrame = { type: 'event', durationThreshold: 16 };
  window.quorateInteractions = seen;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries()) {
      if (!(entry instanceof PerformanceEventTiming) || !entry.interactionId) continue;
      seen.set(entry.interactionId, Math.max(entry.duration, seen.get(entry.interactionId) ?? 0));
    }
  }).observe(everyFrame);
}

/**
 * Opens the sandbox (a dual node with HA guests) with the full terminal, cuts a node's power and sets the speed to
 * 60×.
 */
async function openSandbox(browser: Browser, base: string): Promise<Page> {
  const page = await browser.newPage(LAPTOP);
  await page.addInitScript(() => localStorage.setItem('quorate-terminal', 'rich'));
  await page.goto(`${base}/en/sandbox/`);
  await page.locator('.xterm-rows').waitFor(LONG_TIMEOUT);
  await page.getByRole('button', { name: 'Cut power: PMX1' }).click(LONG_TIMEOUT);
  await page.getByLabel('Speed', { exact: true }).selectOption('60');
  return page;
}

/** Clicks with the mouse directly, to avoid the checks that Playwright runs around its own clicks. */
export async function clickOn(page: Page, target: Locator): Promise<void> {
  await target.scrollIntoViewIfNeeded();
  const box = await target.boundingBox();
  if (box) await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await page.waitForTimeout(INPUT_PAUSE_MS);
}

async function press(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await page.waitForTimeout(INPUT_PAUSE_MS);
}

/** The time on the cluster's clock, in seconds; 0 on a page without one. */
async function clockSeconds(page: Page): Promise<number> {
  const clockText = (await page.locator('#sandbox .wb-clock').allInnerTexts()).join('');
  return (clockText.match(/\d+/g) ?? []).reduce((seconds, part) => 60 * seconds + Number(part), 0);
}

const KEYS = [...'qm list', 'Enter'];
const INTERACTIONS_PER_ROUND = KEYS.length + 6;

/** Switches hosts, runs a command, opens a fault menu, and turns a node on or off. */
async function interactWithSandbox(page: Page): Promise<void> {
  await clickOn(page, page.locator('.term-head [role=tab]').first());
  await press(page, 'ArrowRight');
  await clickOn(page, page.locator('.term-rich'));
  for (const key of KEYS) await press(page, key);
  await clickOn(page, page.locator('[data-part="disk PMX2 sda"]'));
  await press(page, 'Escape');
  await clickOn(page, page.locator('[aria-label="Cut power: PMX1"], [aria-label="Turn on: PMX1"]'));
}

/**
 * Calls `playRound` repeatedly on a throttled CPU and returns the latencies. Each call makes `perRound` interactions.
 */
export async function timeRounds(
  page: Page,
  perRound: number,
  playRound: (page: Page) => Promise<void>,
): Promise<InteractionSpeed> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', CPU_SLOWDOWN);
  await page.evaluate(watchInteractions);
  const [beganMs, from] = [performance.now(), await clockSeconds(page)];
  for (let round = 0; round < ROUNDS; round++) await playRound(page);
  const pace = ((await clockSeconds(page)) - from) / ((performance.now() - beganMs) / 1000);
  const interactions = ROUNDS * perRound;
  const recordedMs = await page.evaluate(() => [...(window.quorateInteractions?.values() ?? [])]);
  const all = [
    ...recordedMs,
    ...Array.from({ length: Math.max(0, interactions - recordedMs.length) }, () => 0),
  ];
  return {
    interactions: all.length,
    medianMs: quantile(all, 0.5),
    p95Ms: quantile(all, 0.95),
    worstMs: Math.max(...all),
    pace,
  };
}

/** Measures the site served at `base`. */
export function measureInteractions(base: string): Promise<InteractionSpeed> {
  return withBrowser(async (browser) =>
    timeRounds(await openSandbox(browser, base), INTERACTIONS_PER_ROUND, interactWithSandbox),
  );
}
