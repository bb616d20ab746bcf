import type { Run } from './types.ts';

const NO_WAITS: readonly never[] = [];

/** Wraps a synchronous function as a program run that never waits. The function returns the exit code. */
export function* immediate(act: () => number): Run {
  yield* NO_WAITS;
  return act();
}
