import type { SavedRun } from '#course/run/saved-run.ts';
import { DEFAULT_SEED } from '#course/start/start.ts';
import type { Cluster } from '../assumptions.ts';
import type { Failure } from '../report/types.ts';
import { faultsOf } from './faults.ts';
import { simulatedCopyStart } from './start.ts';

/**
 * Builds a saved run of the user's cluster in which the failure has just happened. All its times are 0; replaying
 * shifts them to the end of the setup.
 */
export function failureRun(cluster: Cluster, failure: Failure): SavedRun {
  const entries = faultsOf(cluster, failure).map((fault) => ({
    atMs: 0,
    input: { kind: 'hardware.fault', fault } as const,
  }));
  return { scenario: simulatedCopyStart(cluster), seed: DEFAULT_SEED, startMs: 0, entries, endMs: 0 };
}
