import { loadRecordings } from '#tools/conformance/load.ts';
import type { QuorumRecording } from '#tools/conformance/recording.ts';

/** Loads the repository's quorum recordings. */
export function quorumRecordings(): QuorumRecording[] {
  return loadRecordings('tests/recordings').flatMap((entry) =>
    entry.family === 'quorum' ? [entry.recording] : [],
  );
}
