import { loadRecordings } from '#tools/conformance/load.ts';
import type { ZfsRecording } from '#tools/conformance/recording.ts';

/** Loads the repository's recorded ZFS scenarios. */
export function zfsRecordings(): ZfsRecording[] {
  return loadRecordings('tests/recordings/zfs').flatMap((entry) =>
    entry.family === 'zfs' ? [entry.recording] : [],
  );
}
