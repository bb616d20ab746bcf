/**
 * How much work the benchmarks do. With `--once`, they only show that they still run, so every repetition, pause,
 * slow-down and workload goes through this module.
 */
import { setTimeout as sleep } from 'node:timers/promises';

export const IS_ONCE = process.argv.includes('--once');

/** Returns the value for a measurement, or the cheapest one that works for `--once`. */
export const scaled = <T>(full: T, cheapest: T): T => (IS_ONCE ? cheapest : full);

export const repetitions = (count: number): number => scaled(count, 1);

/** The number of runs that only warm up the browser process and the server. */
export const WARM_UPS = scaled(1, 0);

/** For variants that run the same code with the same selectors. `--once` takes only the first. */
export const variants = <T>(all: readonly T[]): readonly T[] => scaled(all, all.slice(0, 1));

/** Waits as a user would. Nothing may rely on the page having finished its work by then. */
export const pause = (ms: number): Promise<void> => sleep(scaled(ms, 0));
