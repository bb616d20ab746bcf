/** Suspends a pool whose redundancy is exhausted (`failmode=wait`), which blocks all I/O. */
import { logLostMetadata } from '../error-log.ts';
import { postEvent } from '../kernel-events.ts';
import type { ZfsContext } from '../pool-state.ts';
import type { Pool } from '../types.ts';
import { changeLeaves } from '../vdev/tree.ts';
import type { LeafVdev } from '../vdev/types.ts';
import { pauseTasks } from './tasks.ts';

/** The number of requests that fail before the pool is suspended: label reads and pending writes. */
const FAILED = { read: 3, write: 6 } as const;

/** Suspends the pool because this required device has stopped responding. */
export function suspend(ctx: ZfsContext, host: string, pool: Pool, { guid, path }: LeafVdev): void {
  const isWriting = pool.onDisk !== undefined;
  changeLeaves(pool, (leaf) => {
    if (leaf.guid !== guid) return leaf;
    const { read, write } = leaf.errors;
    const errors = {
      ...leaf.errors,
      read: read + FAILED.read,
      write: write + (isWriting ? FAILED.write : 0),
    };
    return { ...leaf, errors };
  });
  logLostMetadata(pool, FAILED.read);
  pauseTasks(ctx, pool);
  pool.isSuspended = true;
  postEvent(ctx, host, pool, 'ereport.fs.zfs.io_failure');
  ctx.emit('zfs.pool-suspended', { pool: pool.name, device: path }, host);
}
