import { loadRecordings } from '#tools/conformance/load.ts';
import type { TableRecording } from '#tools/conformance/recording.ts';

/** Loads the repository's two recorded ZFS tables. */
export function zfsTables(): TableRecording[] {
  return loadRecordings('tests/recordings').flatMap((entry) =>
    entry.family === 'zfs-table' ? [entry.recording] : [],
  );
}
