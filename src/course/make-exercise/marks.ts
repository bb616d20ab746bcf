/** The moments of a run at which an exercise begins and its steps end. Does not load the simulator. */
import type { JournalEntry } from '#simulator/kernel/simulation.ts';
import type { RecordedRun } from '../demo/clicks-as-commands.ts';
import type { World } from '../exercise/exercise.ts';

export interface Mark {
  /** The number of journal entries before the mark. */
  readonly position: number;
  /** Virtual time since the run began. */
  readonly afterMs: number;
}

export interface Action {
  /** The moment just before the action. */
  readonly mark: Mark;
  readonly input: JournalEntry['input'];
}

/** Returns the marks that are still within the run after it was shortened by an undo, or by an input after a rewind. */
export function marksWithin(
  marks: readonly Mark[],
  { entries, startMs, endMs }: RecordedRun,
): readonly Mark[] {
  const lost = marks.findIndex(
    ({ position, afterMs }) => startMs + afterMs > endMs || position > entries.length,
  );
  return lost < 0 ? marks : marks.slice(0, lost);
}

/** The host on which a command, an editor or a question is still open. */
export function busyHost({ shell }: World): string | undefined {
  return Object.values(shell.sessions).find(
    ({ mode, pendingInput }) => mode !== 'closed' && (mode !== 'prompt' || pendingInput !== ''),
  )?.home;
}

/** The commands, clicks and faults of a run. Answers, which may be passwords, and keys are not listed. */
export function actionsOf({ entries, startMs }: RecordedRun, { events }: World): readonly Action[] {
  const commands = new Set(
    events.flatMap(({ type, data }) =>
      type === 'shell.command' && 'line' in data ? [String(data.line).split('\n')[0]?.trim()] : [],
    ),
  );
  return entries.flatMap(({ atMs, input }, position) => {
    const isAction =
      input.kind === 'shell.line'
        ? commands.has(input.text.trim())
        : input.kind === 'shell.request' || !input.kind.startsWith('shell.');
    return isAction ? [{ mark: { position, afterMs: atMs - startMs }, input }] : [];
  });
}
