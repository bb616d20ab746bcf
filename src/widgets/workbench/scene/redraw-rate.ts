/**
 * Throttles redraws: after every clock tick while the simulation shows activity, and once per second while it is
 * idle.
 */

/** After this much real time without activity, redraws slow down to one per `QUIET_INTERVAL_MS`. */
const QUIET_AFTER_MS = 2000;
const QUIET_INTERVAL_MS = 1000;

export class RedrawRate {
  #quietMs = 0;

  /** Returns to drawing every tick. Call this for every change other than an idle tick. */
  restart(): void {
    this.#quietMs = 0;
  }

  /** Counts an idle tick and returns whether to draw it. */
  isDue(realMs: number): boolean {
    const startsInterval = (this.#quietMs % QUIET_INTERVAL_MS) + realMs >= QUIET_INTERVAL_MS;
    this.#quietMs += realMs;
    return this.#quietMs < QUIET_AFTER_MS || startsInterval;
  }
}
