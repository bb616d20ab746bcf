/** The only place where real time enters: tells how many milliseconds passed, as long as somebody can see the page. */

/**
 * Time is handed over in pieces of this many milliseconds: fast enough for output to appear at once, slow enough to cost
 * little. Inputs then come at round times, which makes links shorter.
 */
export const TICK_MS = 50;

/** What may be computed in one go, so that keys and clicks are answered at once. */
const COMPUTING_MS = 6;

/** False when the work in hand had better go on a moment later. */
export type HasTime = () => boolean;

/**
 * Calls `tick` up to 20 times a second with the real milliseconds that have passed, and again with 0 as long as it left
 * work: it says so with `true`. Rests while the page is hidden. Each call is a task of its own and none of a frame's:
 * keys, clicks and pictures come first.
 */
export function runPageClock(tick: (realMs: number, hasTime: HasTime) => boolean): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let beforeMs = 0;
  let isStopped = false;
  const go = () => {
    const nowMs = performance.now();
    const passedMs = Math.floor((nowMs - beforeMs) / TICK_MS) * TICK_MS;
    beforeMs += passedMs;
    const isBusy = tick(passedMs, () => performance.now() < nowMs + COMPUTING_MS);
    if (isStopped) return;
    timer = setTimeout(go, isBusy ? 0 : Math.ceil(beforeMs + TICK_MS - performance.now()));
  };
  const goWhileSeen = () => {
    clearTimeout(timer);
    if (document.hidden) return;
    beforeMs = performance.now();
    timer = setTimeout(go, TICK_MS);
  };
  document.addEventListener('visibilitychange', goWhileSeen);
  goWhileSeen();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', goWhileSeen);
  };
}
