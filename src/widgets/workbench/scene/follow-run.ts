/** Synchronises a simulation with one running in another window, simulating only the difference. */
import type { Start } from '#course/start/start.ts';
import type { JournalEntry, Simulation } from '#simulator/kernel/simulation.ts';
import type { KernelWorld } from '#simulator/kernel/types.ts';

/**
 * The state of the other window's simulation: its recorded inputs, its end time (`endMs`) and the time on display
 * (`nowMs`), both in virtual time.
 */
export interface ShownRun {
  readonly scenario: string | Start;
  readonly entries: readonly JournalEntry[];
  readonly endMs: number;
  readonly nowMs: number;
}

const isSame = (one: JournalEntry | undefined, other: JournalEntry | undefined) =>
  JSON.stringify(one) === JSON.stringify(other);

/**
 * Brings `simulation` to the state described by `target`. Returns true if it had to be rewound or truncated, rather
 * than only advanced.
 */
export function followRun<W extends KernelWorld>(simulation: Simulation<W>, target: ShownRun): boolean {
  const { entries, endMs, nowMs } = target;
  // Compare all entries, because seeking in a demo can replace earlier inputs and leave the latest one unchanged.
  const firstChange = simulation.journal.entries.findIndex((entry, index) => !isSame(entry, entries[index]));
  let wasRewound = firstChange >= 0;
  if (wasRewound) simulation.truncate(firstChange, entries[firstChange - 1]?.atMs ?? simulation.startMs);
  const goTo = (atMs: number) => {
    if (atMs >= simulation.nowMs) simulation.apply({ kind: 'advance', ms: atMs - simulation.nowMs });
    else {
      simulation.rewindToTime(atMs);
      wasRewound = true;
    }
  };
  for (const { atMs, input } of entries.slice(simulation.journal.entries.length)) {
    goTo(atMs);
    simulation.apply(input);
  }
  if (firstChange >= 0) goTo(endMs);
  goTo(nowMs);
  if (nowMs === endMs) simulation.discardFuture();
  return wasRewound;
}
