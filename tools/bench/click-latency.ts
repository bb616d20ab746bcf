/** Measures the time from a click to the next painted frame, with the CPU throttled to a quarter. */
import type { Locator, Page } from '@playwright/test';
import { CPU_SLOWDOWN } from './browser.ts';
import { pause, repetitions } from './effort.ts';
import { quantile } from './measure.ts';

const ROUNDS = repetitions(8);
/** Pause between two inputs. No user is faster, and the page needs time to paint a frame. */
const INPUT_PAUSE_MS = 100;
export const CLOCK = '#sandbox .wb-clock';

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

/** Clicks with the mouse directly, to avoid the checks that Playwright runs around its own clicks. */
export async function clickOn(page: Page, target: Locator): Promise<void> {
  await target.scrollIntoViewIfNeeded();
  const box = await target.boundingBox();
  if (box) await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  await pause(INPUT_PAUSE_MS);
}

/** The time on the cluster's clock, in seconds; 0 on a page without one. */
async function clockSeconds(page: Page): Promise<number> {
  const clockText = (await page.locator(CLOCK).allInnerTexts()).join('');
  return (clockText.match(/\d+/g) ?? []).reduce((seconds, part) => 60 * seconds + Number(part), 0);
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
