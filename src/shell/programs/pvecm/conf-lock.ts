/** The cluster-wide lock under which pvecm changes corosync.conf (`cfs_lock` in PVE/Cluster.pm). */
import { lockErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { acquireLock, releaseLock } from '#simulator/pmxcfs/locks.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { nodesOf } from './cluster-config.ts';
import { requireClusterConf } from './cluster-files.ts';

const LOCK = 'file-corosync_conf';
const ATTEMPTS = 10;
const RETRY_MS = 1000;
/** A write to corosync.conf returns only after pmxcfs has made corosync reload the file. */
const RELOAD_MS = 1200;

type Caller = Pick<Process, 'ctx' | 'host'> & Partial<Pick<Process, 'err'>>;
type Steps<T> = Generator<Wait, T, Resume>;

function* takeLock(caller: Caller): Steps<void> {
  const { ctx, host } = caller;
  for (let attempt = 1; ; attempt += 1) {
    yield* waitForDelivery(ctx, host);
    if (typeof acquireLock(ctx, host, LOCK) === 'object') return;
    if (attempt === ATTEMPTS) fail(lockErrorText(ctx.world, host, LOCK));
    caller.err?.(`trying to acquire cfs lock '${LOCK}' ...\n`);
    yield { for: 'time', ms: RETRY_MS };
  }
}

/** Runs a change under the lock. If the change costs the quorum, the lock cannot be released and has to expire. */
export function* underConfLock<T>(caller: Caller, change: () => Steps<T>): Steps<T> {
  yield* takeLock(caller);
  try {
    const result = yield* change();
    yield { for: 'time', ms: RELOAD_MS };
    return result;
  } finally {
    releaseLock(caller.ctx, caller.host, LOCK);
  }
}

/** Adds or removes a node. For that, a cluster of one node takes no cluster-wide lock. */
export function changeNodeList<T>(caller: Caller, change: () => Steps<T>): Steps<T> {
  const isAlone = nodesOf(requireClusterConf(caller.ctx, caller.host)).length <= 1;
  return isAlone ? change() : underConfLock(caller, change);
}
