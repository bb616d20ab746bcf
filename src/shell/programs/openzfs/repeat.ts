/** Repeats a listing at an interval until the count is reached or the user interrupts it. */
import type { Process, ProgramRun } from '../../types.ts';
import type { Repetition } from './intervals.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    'openzfs.rounds': {
      /** Number of rounds printed so far. */
      rounds: number;
      isPausing: boolean;
    };
  }
}

export interface Round {
  readonly exitCode: number;
  /** Stops the repetition because nothing is left to list. */
  readonly isLast: boolean;
}

/** Calls `show` once per round with the zero-based round number. */
export function* repeatListing(
  process: Process,
  { seconds, count }: Repetition,
  show: (round: number) => Round,
): ProgramRun {
  if (seconds === 0) return show(0).exitCode;
  const memory = process.ensureState('openzfs.rounds', () => ({
    kind: 'openzfs.rounds',
    rounds: 0,
    isPausing: false,
  }));
  for (;;) {
    if (!memory.isPausing) {
      const { exitCode, isLast } = show(memory.rounds);
      memory.rounds++;
      if (isLast || memory.rounds === count) return exitCode;
      memory.isPausing = true;
    }
    yield { for: 'time', ms: Math.round(seconds * 1000) };
    memory.isPausing = false;
  }
}
