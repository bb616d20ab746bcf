import { formatRecord } from '../../../course/progress/format.ts';
import type { LearnerRecord } from '../../../course/progress/saved-progress.ts';
import { requestPersistence } from '../browser/persist.ts';
import { saveJsonFile } from '../browser/save-file.ts';

/** Downloads the learner record as a JSON backup, which the progress page can import. */
export function downloadRecord(record: LearnerRecord): void {
  saveJsonFile(`quorate-progress-${new Date().toISOString().slice(0, 10)}.json`, formatRecord(record));
  requestPersistence({ isDeliberate: true });
}
