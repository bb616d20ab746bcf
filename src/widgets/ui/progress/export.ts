import { formatProgress } from '#course/progress/format.ts';
import type { SavedProgress } from '#course/progress/saved-progress.ts';
import { requestPersistence } from '../browser/persist.ts';
import { saveJsonFile } from '../browser/save-file.ts';

/** Downloads the saved progress as a JSON backup, which the progress page can import. */
export function downloadProgress(record: SavedProgress): void {
  saveJsonFile(`quorate-progress-${new Date().toISOString().slice(0, 10)}.json`, formatProgress(record));
  requestPersistence({ isDeliberate: true });
}
