/** Stores the notes on a learner's attempts, and finds the records of those attempts. */
import { formatProgress, parseProgress } from '#course/progress/format.ts';
import { withImported } from '#course/progress/import.ts';
import { EMPTY_PROGRESS, mergeProgress, type SavedProgress } from '#course/progress/saved-progress.ts';
import {
  type Attempt,
  type AttemptState,
  attemptFor,
  isOtherCoursesProgress,
  type Launch,
  parseAttempts,
} from './attempts.ts';
import type { DurableStorage } from './durable-storage.ts';
import { type KeyScope, keysOf, scopedKey } from './learner-storage.ts';

export function openAttempt(storage: DurableStorage, scope: KeyScope, launch: Launch) {
  const keyOf = (name: string, start = 0) => scopedKey({ ...scope, start }, `quorate.${name} ${scope.root}`);
  const readNotes = () => parseAttempts(storage.getItem(keyOf('attempts')));
  const readRecords = () => {
    const records = new Map<number, SavedProgress>();
    for (const start of [0, ...keysOf(storage, `${keyOf('record')} `).map(Number)]) {
      const parsed = parseProgress(storage.getItem(keyOf('record', start)) ?? '');
      if (parsed.kind === 'found') records.set(start, parsed.record);
    }
    return records;
  };
  const write = (key: string, text: string) => {
    try {
      storage.setItem(key, text);
    } catch {
      // Storage is full. An attempt without a note takes no work that the LMS lacks.
    }
  };
  // A database that answers late may still bring an old pass, and notes that must not be replaced.
  const mayLackNotes = storage.isFailing && readNotes().length === 0;
  const attempt = attemptFor(launch, readNotes(), readRecords());
  const start = mayLackNotes ? launch.id : attempt.start;
  const otherRecords = () =>
    [...readRecords()].filter(
      ([other]) => other !== start && !isOtherCoursesProgress(other, readNotes(), launch),
    );
  const isOther = ({ id, module }: Attempt) => id !== attempt.id || module !== attempt.module;
  let noted: AttemptState | undefined;
  return {
    start,
    /** The work that this attempt has left behind. */
    earlierWork: () =>
      start === 0
        ? EMPTY_PROGRESS
        : otherRecords().reduce((all, [, one]) => withImported(all, one), EMPTY_PROGRESS),
    note(state: AttemptState): void {
      const isNoted = noted?.isUnconfirmed === state.isUnconfirmed && noted.isFailed === state.isFailed;
      if (mayLackNotes || isNoted) return;
      noted = state;
      const note = { ...attempt, at: Math.max(attempt.at, Date.now()), ...state };
      write(keyOf('attempts'), JSON.stringify([...readNotes().filter(isOther), note]));
    },
    /** Extends "Delete all" to the course's other attempts. */
    clearOthers(clearedAt: number): void {
      for (const [other, record] of otherRecords())
        write(keyOf('record', other), formatProgress(mergeProgress(record, { clearedAt, sections: {} })));
    },
  };
}
