/** The actions that export, import and delete the saved progress. */
import type { Grader } from '#course/assignment/grade-attempts.ts';
import { contestsIn, type Standings } from '#course/progress/attempts.ts';
import { FILE_BYTES_MAX, type OtherKind, readProgressFile } from '#course/progress/file.ts';
import { type ImportContext, withImported } from '#course/progress/import.ts';
import { importChanges } from '#course/progress/import-changes.ts';
import { withSuccessors } from '#course/progress/merged-lessons.ts';
import { listEntries, recordOf, type SavedProgress } from '#course/progress/saved-progress.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { downloadProgress } from '../../ui/progress/export.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { successorsOfPage } from '../../ui/progress/successors.ts';

type Failure =
  | 'damaged'
  | 'foreign'
  | 'newer'
  | 'empty'
  | 'seconds'
  | 'blank'
  | 'earlierAttempt'
  | 'oversized'
  | 'unreadable'
  | 'notText'
  | 'unsaved'
  | 'locked';

/**
 * The result of an action; `code` selects the message to show. `partly` means that `count` damaged entries were
 * skipped, `locked` that a newer version wrote the stored record, and `otherKind` that the file is another kind of
 * Quorate file.
 */
export type Outcome = { readonly count?: number } & (
  | {
      readonly code: 'exported' | 'imported' | 'nothingNew' | 'deleted' | 'cancelled' | 'comparing';
      readonly isError?: false;
    }
  | { readonly code: Failure | 'partly' | 'notDeleted' | 'several' | 'ungraded'; readonly isError: true }
  | { readonly code: 'otherKind'; readonly isError: true; readonly found: OtherKind }
);

export interface PendingImport {
  readonly record: SavedProgress;
  readonly damagedEntries: number;
  readonly context: ImportContext;
}

/** What comparing two records needs from the course. */
interface Course extends Pick<ImportContext, 'modules'> {
  readonly grade: Grader;
}

async function standingsOf(records: readonly SavedProgress[], grade: Grader): Promise<Standings> {
  if (contestsIn(...records).length === 0) return new Map();
  const { assignedTasks, gradeAttempts } = await importWithRetry(
    () => import('#course/assignment/grade-attempts.ts'),
  );
  return gradeAttempts(records, assignedTasks(records), grade);
}

const failure = (code: Failure): Outcome => ({ code, isError: true });

export function exportProgress(): Outcome {
  if (progressStore.problem === 'newer') return failure('locked');
  downloadProgress(progressStore.export());
  return { code: 'exported' };
}

/**
 * Reads and validates a backup file without importing it. Returns the record for the learner to confirm if it would
 * change anything, and otherwise the outcome to report.
 */
export async function readImport(
  files: readonly File[],
  { grade, ...course }: Course,
): Promise<PendingImport | Outcome> {
  const [file] = files;
  if (progressStore.problem === 'newer') return failure('locked');
  if (!file) return failure('unreadable');
  if (file.size > FILE_BYTES_MAX) return failure('oversized');
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (!bytes) return failure('unreadable');
  const read = readProgressFile(new Uint8Array(bytes));
  if (read.kind === 'other-kind') return { code: 'otherKind', isError: true, found: read.found };
  if (files.length > 1) return { code: 'several', isError: true };
  if (read.kind !== 'found') return failure(read.kind);
  const current = recordOf(listEntries(read.record), window.quorateRestartedAt);
  if (listEntries(current).length === 0) return failure('earlierAttempt');
  // Once the records are merged, it is no longer known which of them read a lesson before its split.
  const record = withSuccessors(current, successorsOfPage());
  const standings = await standingsOf([progressStore.record, record], grade).catch(() => undefined);
  if (!standings) return { code: 'ungraded', isError: true };
  const context = { ...course, standings };
  if (importChanges(progressStore.record, record, context).kinds.length > 0)
    return { record, damagedEntries: read.damagedEntries, context };
  return read.damagedEntries > 0 ? failure('damaged') : { code: 'nothingNew' };
}

export function importProgress({ record: imported, damagedEntries: count, context }: PendingImport): Outcome {
  if (progressStore.problem === 'newer') return failure('locked');
  if (!progressStore.update((record) => withImported(record, imported, context))) return failure('unsaved');
  return count > 0 ? { code: 'partly', isError: true, count } : { code: 'imported' };
}

/**
 * Matches the keys of a learner's work outside the record: what was continued from a link, and the how-to guides' entries
 * and plans, as in `quorate-guide-plan /how-to/build-cluster/`. Releases up to 1.0.1 wrote `quorate-plan`.
 */
const WORK_KEY = /^quorate-(kept|incident|guide-plan|plan)( |$)/;

export function deleteAll(): Outcome {
  try {
    for (const storage of [sessionStorage, localStorage])
      for (const key of Object.keys(storage)) if (WORK_KEY.test(key)) storage.removeItem(key);
  } catch {
    // If storage is blocked, there is nothing to delete.
  }
  return progressStore.clear() ? { code: 'deleted' } : { code: 'notDeleted', isError: true };
}
