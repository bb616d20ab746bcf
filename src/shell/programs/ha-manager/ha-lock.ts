/** The cluster-wide lock that every change to the HA configuration must hold. */
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import type { Process } from '../../types.ts';

/**
 * Runs `act` while holding the lock and returns exit status 0.
 * @param errorPrefix precedes any error message, for example `create resource failed`
 * @throws PveError if `act` fails or the lock cannot be acquired for lack of quorum
 */
export function withHaLock(process: Process, errorPrefix: string | undefined, act: () => void): number {
  return underClusterLock(process, 'domain-ha', errorPrefix, act);
}
