import type { ProgramRun } from './types.ts';

const NO_WAITS: readonly never[] = [];

/** Wraps a synchronous function as a program run that never waits. The function returns the exit code. */
export function* syncProgram(main: () => number): ProgramRun {
  yield* NO_WAITS;
  return main();
}
