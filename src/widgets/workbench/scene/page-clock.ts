/**
 * Drives the page's simulations from real time while the page is visible. This is the only place where real time
 * enters a simulation.
 */

/**
 * Elapsed time is reported in multiples of this: short enough for output to appear at once, long enough to be cheap.
 * Inputs then have round timestamps, which makes links shorter.
 */
export const TICK_MS = 50;

/** The time slice for one tick, short enough to keep keys and clicks responsive. */
const TIME_SLICE_MS = 6;

/** Returns false once the current time slice is used up. */
export type HasTime = () => boolean;

/**
 * Calls `tick` up to 20 times a second with the elapsed real time, and again at once while it returns true for
 * unfinished work. Pauses while the page is hidden. Each call is a separate task outside animation frames, so input
 * and rendering take priority.
 */
export function runPageClock(tick: (realMs: number, hasTime: HasTime) => boolean): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let reportedUntilMs = 0;
  let isStopped = false;
  const runTick = () => {
    const nowMs = performance.now();
    const passedMs = Math.floor((nowMs - reportedUntilMs) / TICK_MS) * TICK_MS;
    reportedUntilMs += passedMs;
    const isBusy = tick(passedMs, () => performance.now() < nowMs + TIME_SLICE_MS);
    if (isStopped) return;
    timer = setTimeout(runTick, isBusy ? 0 : Math.ceil(reportedUntilMs + TICK_MS - performance.now()));
  };
  const runWhileVisible = () => {
    clearTimeout(timer);
    if (document.hidden) return;
    reportedUntilMs = performance.now();
    timer = setTimeout(runTick, TICK_MS);
  };
  document.addEventListener('visibilitychange', runWhileVisible);
  runWhileVisible();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', runWhileVisible);
  };
}
