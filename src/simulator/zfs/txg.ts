/** ZFS transaction groups: changes accumulate in memory and reach the disks atomically. */

import { scheduleSpaceCheck } from '../os/space-check.ts';
import { overwriteDamage } from './blocks/damage.ts';
import { DedupTable } from './blocks/dedup-table.ts';
import type { WriteSettings } from './blocks/object-blocks.ts';
import { allReachableRuns } from './blocks/owners.ts';
import { type ObjectTree, physicalBirthTxg } from './blocks/types.ts';
import { propertyValue } from './dataset/effective.ts';
import type { Dataset } from './dataset-types.ts';
import { withActiveFeatures } from './features.ts';
import { hasFailingDevice, leafBlockingWrites, recordFailedRequests } from './io-errors.ts';
import { hostOf, poolByGuid, type ZfsContext } from './pool-state.ts';
import { beginScan, isRebuilding, isResilverNeeded, isScanning } from './scan.ts';
import { poolAllocationUnit } from './space/allocation-unit.ts';
import { Allocator } from './space/allocator.ts';
import { metaslabsInUse } from './space/metaslab-search.ts';
import { uniteRanges } from './space/ranges.ts';
import { reportRootSpace } from './space/root-space.ts';
import { treesOf, usedSpace } from './space/used-space.ts';
import type { Pool, PoolContent } from './types.ts';
import { changeLeaves, liveTopLevels, poolLeaves } from './vdev/tree.ts';
import type { LeafVdev } from './vdev/types.ts';
import { type TableChange, writeMetadata, writeTree } from './write-dataset.ts';

/** An open transaction group is written after this long (`zfs_txg_timeout`). */
export const TXG_TIMEOUT_MS = 5000;
/**
 * The dirty data threshold, which triggers a sync before the timeout: 20% (`zfs_dirty_data_sync_percent`) of the
 * dirty data limit. That limit is 10% of RAM (`zfs_dirty_data_max_percent`), at most 4 GiB
 * (`zfs_dirty_data_max_max`).
 */
const DIRTY = { percentOfMemory: 10, mostBytes: 4 * 2 ** 30, syncPercent: 20 } as const;
/**
 * The number of pool metadata blocks: for an empty pool, per top-level vdev (its metaslab list), per metaslab in use
 * (its space map), and per dataset and snapshot. Fitted to recorded pools.
 */
const POOL_METADATA = {
  own: 18.5,
  perVdev: 1.5,
  perMetaslab: 0.08,
  perDataset: 2,
  perSnapshot: 1,
  blockBytes: 512,
  copies: 3,
} as const;

/** The settings that apply to newly written blocks of a dataset. */
export function writeSettings(pool: Pool, name: string): WriteSettings {
  return {
    compression: propertyValue(pool, name, 'compression'),
    copies: Number(propertyValue(pool, name, 'copies')),
    allocationUnit: poolAllocationUnit(pool),
    isEncrypted: pool.content.datasets[name]?.encryption !== undefined,
  };
}

/** Like `writeSettings`, plus the dedup table if deduplication is on. */
function settingsWithDedup(pool: Pool, name: string, table: DedupTable): WriteSettings {
  const settings = writeSettings(pool, name);
  if (propertyValue(pool, name, 'dedup') === 'off') return settings;
  const family = settings.isEncrypted ? (pool.content.datasets[name]?.guid ?? '') : '';
  return { ...settings, deduplication: { table, family } };
}

/** The on-disk head of each dataset, keyed by GUID because it may have been renamed since. */
function headsOnDisk(content: PoolContent): ReadonlyMap<string, ObjectTree> {
  return new Map(Object.values(content.datasets).map(({ guid, head }) => [guid, head]));
}

/** Writes the partial data of an interrupted receive in the same way as a head. */
function writePartialReceive(allocator: Allocator, settings: WriteSettings, dataset: Dataset): Dataset {
  const { resume } = dataset;
  const isOpen = Object.values(resume?.tree?.objects ?? {}).some(({ dirty }) => dirty.length > 0);
  if (!resume?.tree || !isOpen) return dataset;
  const arriving = { ...dataset, head: resume.tree };
  const tree = writeTree(allocator, arriving, settings, 'changing', undefined);
  return { ...dataset, resume: { ...resume, tree } };
}

function writeDatasets(allocator: Allocator, pool: Pool, before: PoolContent): PoolContent['datasets'] {
  const table = new DedupTable(pool);
  const heads = headsOnDisk(before);
  const onDisk = treesOf(before);
  const objectsOnDisk = new Set([...onDisk].map(({ objects }) => objects));
  const written = Object.entries(pool.content.datasets).map(([name, old]): [string, Dataset] => {
    const settings = settingsWithDedup(pool, name, table);
    const dataset = writePartialReceive(allocator, settings, old);
    const { head, guid } = dataset;
    const isNew = head.metadata.length === 0;
    if (!isNew && (head === heads.get(guid) || onDisk.has(head))) return [name, dataset];
    const isOther = !objectsOnDisk.has(head.objects);
    const change: TableChange = isNew ? 'all' : isOther ? 'changing' : 'object-set';
    return [name, { ...dataset, head: writeTree(allocator, dataset, settings, change, heads.get(guid)) }];
  });
  if (table.isUsed) pool.features = withActiveFeatures(pool.features, 'fast_dedup');
  return Object.fromEntries(written);
}

function metadataBlockCount(pool: Pool): number {
  const all = Object.values(pool.content.datasets);
  const snapshots = all.reduce((sum, dataset) => sum + dataset.snapshots.length, 0);
  const tops = liveTopLevels(pool);
  const used = usedSpace(pool);
  const metaslabs = tops.reduce((sum, top) => sum + metaslabsInUse(top, used.get(top.id) ?? []).length, 0);
  const own = Math.round(
    POOL_METADATA.own + POOL_METADATA.perVdev * tops.length + POOL_METADATA.perMetaslab * metaslabs,
  );
  const ofDatasets = Math.floor(POOL_METADATA.perDataset * Math.max(0, all.length - 1));
  return own + ofDatasets + POOL_METADATA.perSnapshot * snapshots;
}

function withMissingTxg(leaf: LeafVdev, txg: number): LeafVdev {
  return { ...leaf, missingTxgs: uniteRanges(leaf.missingTxgs, [{ from: txg, to: txg + 1 }]) };
}

/** Records this transaction group as missing on all unavailable leaves. */
function recordMissing(pool: Pool, txg: number): void {
  changeLeaves(pool, (leaf) =>
    leaf.state === 'online' || leaf.state === 'degraded' ? leaf : withMissingTxg(leaf, txg),
  );
}

/**
 * If a required device rejects writes, emits `zfs.write-refused` and returns true. A listener then suspends the pool,
 * and the group stays open.
 */
function isRefused(ctx: ZfsContext, host: string, pool: Pool): boolean {
  const leaf = leafBlockingWrites(ctx.world, host, pool);
  if (leaf) ctx.emit('zfs.write-refused', { pool: pool.name, leaf: leaf.guid }, host);
  return leaf !== undefined;
}

/** Records this transaction group as missing on leaves where some writes failed. */
function recordRefused(ctx: ZfsContext, host: string, pool: Pool, txg: number): void {
  if (!hasFailingDevice(ctx.world, host, pool, 'write')) return;
  const written = [...allReachableRuns(pool)].filter(({ birthTxg }) => birthTxg === txg);
  const { leaves } = recordFailedRequests(ctx, host, pool, written, { type: 'write', isScrub: false });
  changeLeaves(pool, (leaf) => (leaves.has(leaf.guid) ? withMissingTxg(leaf, txg) : leaf));
}

/** Writes the open transaction group now. It stays open if the pool is suspended or read-only. */
export function syncPool(ctx: ZfsContext, pool: Pool): void {
  ctx.cancel(pool.syncTimer);
  delete pool.syncTimer;
  if (pool.isSuspended || pool.isReadOnly) return;
  const host = hostOf(ctx.world, pool);
  if (host !== undefined && isRefused(ctx, host, pool)) return;
  const txg = pool.txg + 1;
  const allocator = new Allocator(pool, txg);
  const datasets = writeDatasets(allocator, pool, pool.onDisk ?? pool.content);
  const sizes = Array.from({ length: metadataBlockCount(pool) }, () => POOL_METADATA.blockBytes);
  pool.content = { datasets, tables: writeMetadata(allocator, sizes, POOL_METADATA.copies) };
  pool.allocation = allocator.position;
  pool.txg = txg;
  pool.writtenAtMs = ctx.nowMs;
  delete pool.onDisk;
  delete pool.openBytes;
  if (host !== undefined) recordRefused(ctx, host, pool, txg);
  recordMissing(pool, txg);
  if (poolLeaves(pool).some(({ damaged }) => damaged.length > 0)) {
    overwriteDamage(
      pool,
      [...allReachableRuns(pool)].filter((run) => physicalBirthTxg(run) === txg),
    );
  }
  if (host === undefined) return;
  beginDueResilver(ctx, host, pool);
  reportRootSpace(ctx, host, pool);
  if (ctx.world.zfs[host]?.writers) scheduleSpaceCheck(ctx, 'zfs.space-check', host);
}

/** Starts a requested resilver during a sync. If it is no longer needed, a scrub runs instead. */
function beginDueResilver(ctx: ZfsContext, host: string, pool: Pool): void {
  if (pool.isResilverDue !== true || isRebuilding(pool)) return;
  delete pool.isResilverDue;
  beginScan(ctx, host, pool, isResilverNeeded(pool) ? 'resilver' : 'scrub');
}

/** Schedules a resilver for the next transaction group if a device lacks data (`SPA_ASYNC_RESILVER`). */
export function requestResilver(ctx: ZfsContext, host: string, pool: Pool): void {
  if (!isResilverNeeded(pool) || isScanning(pool, 'resilver') || pool.isSuspended) return;
  pool.isResilverDue = true;
  scheduleSync(ctx, host, pool);
}

function scheduleSync(ctx: ZfsContext, host: string, pool: Pool): void {
  pool.syncTimer ??= ctx.schedule(TXG_TIMEOUT_MS, 'zfs.sync', { host, pool: pool.guid });
}

function syncThresholdBytes({ world }: ZfsContext, host: string): number {
  const memoryBytes = world.hardware.hosts[host]?.memoryBytes ?? 0;
  const mostDirty = Math.min((memoryBytes * DIRTY.percentOfMemory) / 100, DIRTY.mostBytes);
  return (mostDirty * DIRTY.syncPercent) / 100;
}

/**
 * Changes a pool's content in the open transaction group. `writtenBytes` of file or volume data count towards the
 * dirty data threshold, at which the group is synced immediately.
 */
export function changeContent(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  change: (datasets: PoolContent['datasets']) => PoolContent['datasets'],
  writtenBytes = 0,
): void {
  pool.onDisk ??= pool.content;
  pool.content = { ...pool.content, datasets: change(pool.content.datasets) };
  if (writtenBytes > 0) pool.openBytes = (pool.openBytes ?? 0) + writtenBytes;
  if ((pool.openBytes ?? 0) >= syncThresholdBytes(ctx, host)) syncPool(ctx, pool);
  else scheduleSync(ctx, host, pool);
}

/** Like `changeContent`, but syncs immediately, as administrative changes do. */
export function changeContentNow(
  ctx: ZfsContext,
  host: string,
  pool: Pool,
  change: (datasets: PoolContent['datasets']) => PoolContent['datasets'],
): void {
  changeContent(ctx, host, pool, change);
  syncPool(ctx, pool);
}

/** Handles the timeout of the open transaction group. */
export function syncOpenGroup(ctx: ZfsContext, host: string, guid: string): void {
  const pool = poolByGuid(ctx.world, host, guid);
  if (pool?.onDisk || pool?.isResilverDue) syncPool(ctx, pool);
}

/** Discards all unsynced changes after a power loss. */
export function discardOpenGroup(ctx: ZfsContext, pool: Pool): void {
  ctx.cancel(pool.syncTimer);
  delete pool.syncTimer;
  if (pool.onDisk) pool.content = pool.onDisk;
  delete pool.onDisk;
  delete pool.openBytes;
}
