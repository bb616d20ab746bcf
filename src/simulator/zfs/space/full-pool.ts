/** A program that writes until nothing fits any more, as a log does that nobody rotates; and the end of that. */
import * as z from 'zod/mini';
import { RefusedFault } from '../../hardware/faults.ts';
import { randomContent } from '../../os/files/content.ts';
import { sizeProperty } from '../dataset/effective.ts';
import { zfsFileSystem } from '../dataset/file-system.ts';
import { mountsOf } from '../dataset/mounts.ts';
import { bytesLeft } from '../dataset/room-left.ts';
import { poolByName, type ZfsContext } from '../pool-state.ts';
import type { Pool, ZfsWorld } from '../types.ts';

declare module '../../kernel/types.ts' {
  interface InputMap {
    /** Fills a pool with one file, or removes that file. Refused with a sentence where the pool takes no files. */
    'zfs.fill': { host: string; pool: string; isFull: boolean };
  }
}

const name = z.string().check(z.minLength(1), z.maxLength(256));
/** What the input `zfs.fill` carries. */
export const fillSchema = z.object({ host: name, pool: name, isFull: z.boolean() });

/** The file is found where one looks first: in the pool's root. */
const FILE = 'runaway.log';
/** Names the random data in it. */
const SEED = 4711;

/** Is there no room for one more block? */
export function isFullPool(pool: Pool): boolean {
  return bytesLeft(pool, pool.name) < sizeProperty(pool, pool.name, 'recordsize');
}

function runawayFile(world: ZfsWorld, host: string, pool: string): string {
  const root = mountsOf(world, host).find(({ dataset }) => dataset === pool);
  if (!root) throw new RefusedFault(`Pool '${pool}' is not mounted on host '${host}'.`);
  return `${root.mountpoint}/${FILE}`;
}

/** @throws RefusedFault when the pool is not there or takes no files; nothing is changed then. */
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
