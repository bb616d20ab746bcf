/** The full-pool fault: fills a pool with a runaway log file, or removes that file. */
import * as z from 'zod/mini';
import { RefusedFault } from '../../hardware/faults.ts';
import { randomContent } from '../../os/files/content.ts';
import { sizeProperty } from '../dataset/effective.ts';
import { zfsFileSystem } from '../dataset/file-system.ts';
import { bytesLeft } from '../dataset/free-space.ts';
import { mountsOf } from '../dataset/mounts.ts';
import { poolByName, type ZfsContext } from '../pool-state.ts';
import type { Pool, ZfsWorld } from '../types.ts';

declare module '../../kernel/types.ts' {
  interface InputMap {
    /** Fills a pool with one file, or removes that file. Refused if the pool is missing or not mounted. */
    'zfs.fill': { host: string; pool: string; isFull: boolean };
  }
}

const name = () => z.string().check(z.minLength(1), z.maxLength(256));
/** Schema of the `zfs.fill` input. */
export const fillSchema = z.lazy(() => z.object({ host: name(), pool: name(), isFull: z.boolean() }));

/** The file that fills the pool. It is created in the pool's root directory, where it is easy to find. */
const FILE = 'runaway.log';
/** Seed for the file's random content. */
const SEED = 4711;

/** Whether less than one record of space is left. */
export function isFullPool(pool: Pool): boolean {
  return bytesLeft(pool, pool.name) < sizeProperty(pool, pool.name, 'recordsize');
}

function runawayFile(world: ZfsWorld, host: string, pool: string): string {
  const root = mountsOf(world, host).find(({ dataset }) => dataset === pool);
  if (!root) throw new RefusedFault(`Pool '${pool}' is not mounted on host '${host}'.`);
  return `${root.mountpoint}/${FILE}`;
}

/**
 * Applies the `zfs.fill` input.
 * @throws RefusedFault, without changing anything, if the pool is missing or not mounted.
 */
export function fillPool(
  ctx: ZfsContext,
  {
    host,
    pool: poolName,
    isFull,
  }: { readonly host: string; readonly pool: string; readonly isFull: boolean },
): void {
  const pool = poolByName(ctx.world, host, poolName);
  if (!pool) throw new RefusedFault(`Host '${host}' has no pool '${poolName}'.`);
  const path = runawayFile(ctx.world, host, poolName);
  if (!isFull) zfsFileSystem.remove(ctx, host, path);
  else if (!isFullPool(pool))
    zfsFileSystem.write(ctx, host, path, randomContent(SEED, 0, bytesLeft(pool, poolName)), true);
}
