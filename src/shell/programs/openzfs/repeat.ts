/** Repeats a listing at an interval until the count is reached or the user interrupts it. */
import type { Process, Run } from '../../types.ts';
import type { Repetition } from './intervals.ts';

declare module '../../memory.ts' {
  interface MemoryMap {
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
export function* repeatedly(
  process: Process,
  { seconds, count }: Repetition,
  show: (round: number) => Round,
): Run {
  if (seconds === 0) return show(0).exitCode;
  const memory = process.memory('openzfs.rounds', () => ({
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
