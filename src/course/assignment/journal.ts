/** Converts between a saved run and a hand-in's journal, which omits the Start. */
import type { UncheckedRun } from '../run/saved-run.ts';
import { DEFAULT_SEED, type Start } from '../start/start.ts';
import type { Journal } from './hand-in.ts';

export function journalOf({ entries, endMs, startMs = 0, outcome }: UncheckedRun): Journal {
  return {
    entries: entries.map(({ atMs, input }) => ({ atMs: atMs - startMs, input: { ...input } })),
    endMs: endMs - startMs,
    ...(outcome !== undefined && { outcome }),
  };
}

/**
 * Builds a run from a Start and a journal, cut before the first entry whose time is out of order. Its times count
 * from 0; a replay shifts them to the end of the Start's setup.
 */
export function runOf(start: Start, journal: Journal): UncheckedRun {
  const disorder = journal.entries.findIndex(
    ({ atMs }, index) => atMs < (journal.entries[index - 1]?.atMs ?? 0) || atMs > journal.endMs,
  );
  const entries = disorder < 0 ? journal.entries : journal.entries.slice(0, disorder);
  const isAfterEnd = (journal.entries[disorder]?.atMs ?? 0) > journal.endMs;
  const endMs = disorder < 0 || isAfterEnd ? journal.endMs : (entries.at(-1)?.atMs ?? 0);
  return { scenario: start, seed: start.seed ?? DEFAULT_SEED, startMs: 0, entries, endMs };
}
