/** Cluster-wide locks, held while changing files under /etc/pve. */
import { isWritable, lockErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import type { Process } from '../types.ts';
import { fail, PveError } from './errors.ts';

/**
 * Runs `act` while holding a lock and returns exit status 0.
 * @param lock the lock's name in messages, such as `file-storage_cfg`
 * @param errorPrefix precedes any error message, for example `create storage failed`
 * @throws PveError if `act` fails or the lock cannot be acquired for lack of quorum
 */
export function underClusterLock(
  process: Pick<Process, 'ctx' | 'host'>,
  lock: string,
  errorPrefix: string | undefined,
  act: () => void,
): number {
  try {
    if (!isWritable(process.ctx.world, process.host))
      fail(lockErrorText(process.ctx.world, process.host, lock));
    act();
  } catch (error) {
    if (!(error instanceof PveError) || errorPrefix === undefined) throw error;
    fail(`${errorPrefix}: ${error.message}`);
  }
  return 0;
}
