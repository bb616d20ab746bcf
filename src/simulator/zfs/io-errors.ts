/** Counts and reports I/O requests that fail because of the `disk-errors` fault. */
import { findDisk } from '../hardware/disks.ts';
import type { Disk } from '../hardware/types.ts';
import { blockDevice } from '../os/disks/block-devices.ts';
import { isReadable, stripeWidthOf } from './blocks/readable.ts';
import type { BlockRun, Dva } from './blocks/types.ts';
import { bookmarksByRun, failedReadRequest } from './error-events.ts';
import type { EventRequest } from './kernel-event-types.ts';
import { MAX_KERNEL_EVENTS, postError } from './kernel-events.ts';
import type { ZfsContext } from './pool-state.ts';
import { contains } from './space/ranges.ts';
import type { Pool, ZfsWorld } from './types.ts';
import { isUsable, tolerance } from './vdev/state.ts';
import { changeLeaves, isTopLevel, leavesOf, liveTopLevels, mapLeaves, poolLeaves } from './vdev/tree.ts';
import type { LeafVdev, TopLevel, Vdev } from './vdev/types.ts';

type RequestType = EventRequest['type'];

function percentOf(disk: Disk | undefined, type: RequestType): number {
  return (type === 'read' ? disk?.readErrorPercent : disk?.writeErrorPercent) ?? 0;
}

/** Percentage of requests of this type that fail on the leaf's device. */
function failurePercent(world: ZfsWorld, host: string, { path }: LeafVdev, type: RequestType): number {
  const device = blockDevice(world, host, path)?.disk;
  const disk = device === undefined ? undefined : findDisk(world, host, device);
  return percentOf(disk, type);
}

/** Whether any device of the pool fails requests of this type. */
export function hasFailingDevice(world: ZfsWorld, host: string, pool: Pool, type: RequestType): boolean {
  const isFailing = world.hardware.hosts[host]?.disks.some((disk) => percentOf(disk, type) > 0);
  return isFailing === true && poolLeaves(pool).some((leaf) => failurePercent(world, host, leaf, type) > 0);
}

/** Returns a view of the pool in which devices that fail every read are unavailable. */
export function readablePool(world: ZfsWorld, host: string, pool: Pool): Pool {
  if (!hasFailingDevice(world, host, pool, 'read')) return pool;
  const seen = (leaf: LeafVdev): LeafVdev =>
    failurePercent(world, host, leaf, 'read') === 100 ? { ...leaf, state: 'unavail' } : leaf;
  const topLevels = pool.topLevels.map((slot) =>
    isTopLevel(slot) ? { ...slot, vdev: mapLeaves(slot.vdev, seen) } : slot,
  );
  return { ...pool, topLevels };
}

/** Whether more members are unwritable than the vdev's redundancy allows. */
function losesWrites(vdev: Vdev, refuses: (leaf: LeafVdev) => boolean): boolean {
  if (vdev.type === 'leaf') return !isUsable(vdev) || refuses(vdev);
  return vdev.children.filter((child) => losesWrites(child, refuses)).length > tolerance(vdev);
}

/** Returns the device that prevents a transaction group from being written, if any. */
export function leafBlockingWrites(world: ZfsWorld, host: string, pool: Pool): LeafVdev | undefined {
  if (!hasFailingDevice(world, host, pool, 'write')) return undefined;
  const refuses = (leaf: LeafVdev) => failurePercent(world, host, leaf, 'write') > 0;
  const top = liveTopLevels(pool, 'normal', 'special', 'dedup').find(({ vdev }) =>
    losesWrites(vdev, refuses),
  );
  return top && leavesOf(top.vdev).find((leaf) => isUsable(leaf) && refuses(leaf));
}

/** One copy of a run of blocks. */
interface Piece {
  readonly run: BlockRun;
  readonly dva: Dva;
}

function piecesOn(top: TopLevel, leaf: LeafVdev, runs: readonly BlockRun[]): readonly Piece[] {
  return runs.flatMap((run) =>
    contains(leaf.missingTxgs, run.birthTxg)
      ? []
      : run.dvas.filter(({ vdev }) => vdev === top.id).map((dva) => ({ run, dva })),
  );
}

/** Number of requests that fail. The fractional part is rounded at random. */
function failureCount(ctx: ZfsContext, requests: number, percent: number): number {
  const exact = (requests * percent) / 100;
  const rest = Math.round((exact % 1) * 100);
  return Math.floor(exact) + (rest > 0 && ctx.randomInt('zfs.refused', 1, 100) <= rest ? 1 : 0);
}

/** Yields the blocks at the ascending indices `wanted`, numbering the blocks of all pieces consecutively. */
function* blocksAt(pieces: readonly Piece[], wanted: readonly number[]) {
  let before = 0;
  let next = 0;
  for (const { run, dva } of pieces) {
    for (let at = wanted[next]; at !== undefined && at < before + run.count; at = wanted[++next])
      yield { run, dva, block: at - before };
    before += run.count;
  }
}

export interface RequestKind {
  readonly type: RequestType;
  readonly isScrub: boolean;
}

/**
 * Share of the requests that each leaf receives. Mirror members split ordinary reads; other requests go to every
 * leaf.
 */
function shareOf(top: TopLevel, { type, isScrub }: RequestKind): number {
  const isSpread = type === 'read' && !isScrub && stripeWidthOf(top.vdev) === 1;
  return isSpread ? 1 / Math.max(1, leavesOf(top.vdev).filter(isReadable).length) : 1;
}

function failuresOn(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  top: TopLevel,
  leaf: LeafVdev,
  runs: readonly BlockRun[],
  kind: RequestKind,
): { readonly errors: number; readonly bytes: number } {
  const percent = failurePercent(ctx.world, host, leaf, kind.type);
  if (percent === 0 || !isReadable(leaf)) return { errors: 0, bytes: 0 };
  const pieces = piecesOn(top, leaf, runs);
  const all = pieces.reduce((sum, { run }) => sum + run.count, 0);
  const refused = failureCount(ctx, all * shareOf(top, kind), percent);
  const posted = Math.min(refused, MAX_KERNEL_EVENTS);
  const wanted = Array.from({ length: posted }, (_, at) => Math.floor((at * all) / posted));
  const names = bookmarksByRun(pool);
  let errors = refused - posted;
  for (const bad of blocksAt(pieces, wanted)) {
    const request = { ...failedReadRequest(pool, names, bad, kind.isScrub), ...kind, error: 'io' as const };
    const current = { ...leaf, errors: { ...leaf.errors, [kind.type]: leaf.errors[kind.type] + errors } };
    if (postError(ctx, host, pool, current, request) !== 'duplicate') errors++;
  }
  const bytes = pieces.reduce((sum, { run, dva }) => sum + run.count * dva.allocatedBytes, 0);
  return { errors, bytes: all === 0 ? 0 : (bytes * refused) / all / stripeWidthOf(top.vdev) };
}

export interface FailedRequests {
  /** GUIDs of the leaves with failed requests. */
  readonly leaves: ReadonlySet<string>;
  /** Total size of the failed requests. */
  readonly bytes: number;
}

/** Issues requests for these blocks to their leaves, posts the failures and updates the error counters. */
export function recordFailedRequests(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  runs: readonly BlockRun[],
  kind: RequestKind,
): FailedRequests {
  const errors = new Map<string, number>();
  let bytes = 0;
  for (const top of liveTopLevels(pool)) {
    for (const leaf of leavesOf(top.vdev)) {
      const found = failuresOn(ctx, host, pool, top, leaf, runs, kind);
      if (found.bytes > 0) errors.set(leaf.guid, found.errors);
      bytes += found.bytes;
    }
  }
  if (errors.size === 0) return { leaves: new Set(), bytes };
  changeLeaves(pool, (leaf) => {
    const more = errors.get(leaf.guid) ?? 0;
    if (more === 0) return leaf;
    return { ...leaf, errors: { ...leaf.errors, [kind.type]: leaf.errors[kind.type] + more } };
  });
  ctx.emit('zfs.io-errors', { pool: pool.name, leaves: [...errors.keys()], type: kind.type }, host);
  return { leaves: new Set(errors.keys()), bytes: Math.ceil(bytes) };
}
