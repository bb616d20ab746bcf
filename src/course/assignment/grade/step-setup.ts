/** Finds the setup of a step in a journal. The page applies it as the step begins, so it is among the learner's inputs. */
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { fingerprintOf } from '../../base/fingerprint.ts';
import type { RunMark } from '../../script/target.ts';

const isHousekeeping = (entry: JournalEntry | undefined) =>
  entry?.input.kind === 'shell.open' || entry?.input.kind === 'shell.resize';

/** Returns the mark at which the setup ends, or undefined if the setup does not directly follow `from`. */
export function endOfSetup(
  setup: readonly Input[],
  entries: readonly JournalEntry[],
  from: RunMark,
): RunMark | undefined {
  // The page skips a setup that only waits.
  if (setup.every(({ kind }) => kind === 'advance')) return from;
  let { position, atMs } = from;
  for (const input of setup) {
    if (input.kind === 'advance') {
      atMs += input.ms;
      continue;
    }
    while (isHousekeeping(entries[position])) position++;
    const entry = entries[position];
    if (!entry || entry.atMs < atMs || fingerprintOf(entry.input) !== fingerprintOf(input)) return undefined;
    position++;
    atMs = entry.atMs;
  }
  // The learner may rewind into a wait at the end of the setup and act there.
  return { position, atMs: Math.min(atMs, entries[position]?.atMs ?? atMs) };
}
