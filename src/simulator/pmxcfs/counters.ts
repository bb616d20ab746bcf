/** Maintains the version counters that pmxcfs shows in `.version` and `.vmlist`. */
import { guestOfPath, guestsOf } from './guests.ts';
import type { Database, PmxcfsProcess } from './types.ts';
import { isWatched, WATCHED_FILES } from './watched-files.ts';

/** The kinds of change to a path that the counters distinguish. */
export type FileChangeKind = 'created' | 'written' | 'deleted' | 'moved-here' | 'moved-away';

/** Counts one change of a file, as this host's pmxcfs does. */
export function countFileChange(process: PmxcfsProcess, path: string, step: FileChangeKind): void {
  if (isWatched(path)) process.fileVersions[path] = (process.fileVersions[path] ?? 1) + 1;
  const guest = guestOfPath(path);
  if (guest === undefined) return;
  process.guestListVersion += 1;
  if (step === 'moved-away') return;
  if (step === 'deleted') {
    delete process.guestVersions[guest.vmid];
    return;
  }
  process.guestCounter += 1;
  process.guestVersions[guest.vmid] = process.guestCounter;
}

/** Updates the counters for a reload of the whole guest list, as after a directory was renamed or removed. */
export function countReload(process: PmxcfsProcess, database: Database): void {
  process.guestListVersion += 1;
  process.guestVersions = {};
  for (const guest of guestsOf(database).toReversed()) {
    process.guestCounter += 1;
    process.guestVersions[guest.vmid] = process.guestCounter;
  }
}

/** Updates the counters after a synchronisation from the leader: every watched file and the whole guest list. */
export function countSynchronisation(process: PmxcfsProcess, database: Database): void {
  for (const path of WATCHED_FILES) process.fileVersions[path] = (process.fileVersions[path] ?? 1) + 1;
  countReload(process, database);
}

/**
 * The number of writes to count for a text: one per line for a guest's configuration, as the shell writes it, and
 * otherwise one.
 */
export function writeCountOf(path: string, text: string): number {
  if (text === '') return 0;
  return guestOfPath(path) === undefined ? 1 : Math.max(1, text.split('\n').length - 1);
}
