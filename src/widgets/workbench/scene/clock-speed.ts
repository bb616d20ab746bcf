/** Advances virtual time at a chosen speed, or to the next event. The page clock supplies the real time. */
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { KernelWorld, SimEvent } from '#simulator/kernel/types.ts';
import type { HasTime } from './page-clock.ts';

/**
 * The speed of the simulation clock, as a multiple of real time. `event` runs as fast as possible until something
 * happens, then pauses.
 */
export type ClockSpeed = 'paused' | '1' | '10' | '60' | 'event';

const FACTOR = { '1': 1, '10': 10, '60': 60 } as const;
/** The most real time to catch up on in one tick, after the page was busy or suspended. */
const REAL_MS_PER_TICK_MAX = 250;
/** The most timers to fire per tick while skipping to the next event, so that the page stays responsive. */
const TIMERS_PER_TICK_MAX = 400;

/** Converts elapsed real time to virtual time at a fixed speed. */
export function virtualMs(speed: Exclude<ClockSpeed, 'event'>, realMs: number): number {
  if (speed === 'paused') return 0;
  return Math.round(Math.min(Math.max(0, realMs), REAL_MS_PER_TICK_MAX) * FACTOR[speed]);
}

/** Virtual time advances in steps of this size, so that control can return to the browser in between. */
const STEP_MS = 500;

/** Advances by up to `ms`, and by at least one step. Returns the virtual time still due when the time slice ends. */
export function passTime<W extends KernelWorld>(
  simulation: Simulation<W>,
  ms: number,
  hasTime: HasTime,
): number {
  let leftMs = ms;
  do {
    const stepMs = Math.min(leftMs, STEP_MS);
    simulation.apply({ kind: 'advance', ms: stepMs });
    leftMs -= stepMs;
  } while (leftMs > 0 && hasTime());
  return leftMs;
}

/** Defines the activity that counts as the next event: noteworthy events and terminal output. */
export interface ActivityFilter<W extends KernelWorld> {
  readonly isNoteworthy: (event: SimEvent, world: Readonly<W>) => boolean;
  readonly outputCount: (world: Readonly<W>) => number;
}

/** Returns a function that reports whether there has been any activity since this call. */
export function watchActivity<W extends KernelWorld>(
  simulation: Simulation<W>,
  { isNoteworthy, outputCount }: ActivityFilter<W>,
): () => boolean {
  const initialEventCount = simulation.world.events.length;
  const initialOutputCount = outputCount(simulation.world);
  return () => {
    const { world } = simulation;
    return (
      outputCount(world) > initialOutputCount ||
      world.events.slice(initialEventCount).some((event) => isNoteworthy(event, world))
    );
  };
}

export type ActivitySearchResult = 'found' | 'searching';

/**
 * Fires timers one by one until there is activity, for at most `limitMs` of virtual time and a bounded number of
 * timers. If no timer is left, time advances by the whole of `limitMs`.
 */
export function advanceToActivity<W extends KernelWorld>(
  simulation: Simulation<W>,
  filter: ActivityFilter<W>,
  limitMs: number,
  hasTime: HasTime,
): ActivitySearchResult {
  let leftMs = limitMs;
  for (let timers = 0; timers < TIMERS_PER_TICK_MAX && leftMs > 0 && hasTime(); timers++) {
    const hasActivity = watchActivity(simulation, filter);
    leftMs -= simulation.advanceToNextTimer(leftMs);
    if (hasActivity()) return 'found';
  }
  return 'searching';
}
