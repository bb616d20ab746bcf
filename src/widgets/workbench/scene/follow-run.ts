/** Brings a simulation to where another one is that ran elsewhere, and simulates only what is new. */
import type { Start } from '../../../course/start/start.ts';
import type { JournalEntry, Simulation } from '../../../simulator/kernel/simulation.ts';
import type { KernelWorld } from '../../../simulator/kernel/types.ts';

/** A run and the moment of it that is shown, in milliseconds of virtual time. */
export interface ShownRun {
  readonly scenario: string | Start;
  readonly entries: readonly JournalEntry[];
  readonly endMs: number;
  readonly nowMs: number;
}

const isSame = (one: JournalEntry | undefined, other: JournalEntry | undefined) =>
  JSON.stringify(one) === JSON.stringify(other);

/** Both began alike: then the last input that both have had tells whether everything before it was alike, too. */
const goesOnFrom = (known: readonly JournalEntry[], entries: readonly JournalEntry[]) =>
  known.length <= entries.length && isSame(known.at(-1), entries[known.length - 1]);

/** True when what was shown before has changed, too, and not only gone on. */
export function followRun<W extends KernelWorld>(simulation: Simulation<W>, shown: ShownRun): boolean {
  const { entries, endMs, nowMs } = shown;
  const { entries: known } = simulation.journal;
  if (!goesOnFrom(known, entries)) {
    simulation.replay({ entries, endMs });
    simulation.rewindToTime(nowMs);
    return true;
  }
  let isChanged = false;
  const goTo = (atMs: number) => {
    if (atMs >= simulation.nowMs) simulation.apply({ kind: 'advance', ms: atMs - simulation.nowMs });
    else {
      simulation.rewindToTime(atMs);
      isChanged = true;
    }
  };
  for (const { atMs, input } of entries.slice(known.length)) {
    goTo(atMs);
    simulation.apply(input);
  }
  goTo(nowMs);
  return isChanged;
}
