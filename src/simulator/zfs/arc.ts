/**
 * The read cache in memory (ARC). Nothing is kept block by block: it holds what was written or read since the import, as
 * far as there is room, and how much that is is worked out when somebody looks.
 */
import { arcLimits, hostMemory, reservedBytes } from './arc-limits.ts';
import { accessesOf, markOf, readsOf } from './arc-reads.ts';
import { type BlockRun, type StoredObject, writtenTxg } from './blocks/types.ts';
import type { Dataset } from './dataset-types.ts';
import { importedPools, zfsOf } from './pool-state.ts';
import type { ArcAccesses, ArcLimits, Pool, ZfsWorld } from './types.ts';

/** Of its disk, what a guest has read by the time it is up: a model. */
const BOOT_SHARE = 1 / 4;
/** What the cache notes about each block (`arc_buf_hdr_t`). */
const HEADER_BYTES = 240;

/** In bytes as they lie in memory, compressed like on the disks. */
interface Held {
  /** Read or written once. */
  recent: number;
  /** Read again while it was there. */
  frequent: number;
  metadata: number;
  /** Written, and in no transaction group yet. */
  dirty: number;
  /** What is noted about the blocks. */
  headers: number;
}

/** The read cache of a host; sizes in bytes. */
export interface ArcView extends ArcLimits {
  readonly sizeBytes: number;
  /** What it may grow to just now (`arc_c`). */
  readonly targetBytes: number;
  readonly held: Readonly<Held>;
  /** What it holds, uncompressed. */
  readonly logicalBytes: number;
  readonly blocks: number;
  readonly accesses: ArcAccesses;
  readonly memoryBytes: number;
  /** Left by it and all others; what the cache of other file systems holds counts as left. */
  readonly freeBytes: number;
  /** What it keeps free for others. */
  readonly reservedBytes: number;
}

function sizeOf(runs: readonly BlockRun[], as: 'physicalBytes' | 'logicalBytes' = 'physicalBytes'): number {
  return runs.reduce((sum, run) => sum + (run.dvas.length > 0 ? run.count * run[as] : 0), 0);
}

/** Bytes of the blocks that were written since the import, or read. */
function touchedBytes(pool: Pool, dataset: Dataset, object: StoredObject): number {
  const { sinceTxg } = readsOf(pool);
  const readBlocks = Math.ceil((markOf(pool, dataset, object)?.upToBytes ?? 0) / object.blockBytes);
  const touched = object.runs.map((run) => {
    const count = writtenTxg(run) > sinceTxg ? run.count : Math.min(run.count, readBlocks - run.first);
    return { ...run, count: Math.max(0, count) };
  });
  return sizeOf(touched);
}

/** What the pools of this host would keep in memory if there were room for all of it, and its files without compression. */
function wantedBytes(world: ZfsWorld, host: string): Held & { readonly logical: number } {
  let logical = 0;
  const held: Held = { recent: 0, frequent: 0, metadata: 0, dirty: 0, headers: 0 };
  const writers = zfsOf(world, host)?.writers ?? {};
  for (const pool of importedPools(world, host)) {
    held.dirty += pool.openBytes ?? 0;
    held.metadata += sizeOf(pool.content.tables);
    for (const [name, dataset] of Object.entries(pool.content.datasets)) {
      held.metadata += sizeOf(dataset.head.metadata);
      for (const object of Object.values(dataset.head.objects)) {
        const bootBytes = writers[name] ? Math.floor(BOOT_SHARE * sizeOf(object.runs)) : 0;
        const bytes = Math.max(touchedBytes(pool, dataset, object), bootBytes);
        held[markOf(pool, dataset, object)?.isFrequent ? 'frequent' : 'recent'] += bytes;
        if (bytes > 0) logical += (bytes / sizeOf(object.runs)) * sizeOf(object.runs, 'logicalBytes');
        held.headers += Math.ceil(bytes / object.blockBytes) * HEADER_BYTES;
      }
    }
  }
  return { ...held, logical };
}

/** The read cache when all others hold so many bytes of the memory: it takes what it can use, and gives way to them. */
export function arcView(world: ZfsWorld, host: string, othersBytes: number): ArcView {
  const memoryBytes = hostMemory(world, host);
  const reserved = reservedBytes(memoryBytes);
  const limits = arcLimits(world, host);
  const leftBytes = Math.max(limits.minBytes, memoryBytes - othersBytes - reserved);
  const targetBytes = Math.min(limits.maxBytes, leftBytes);
  const { logical, ...wanted } = wantedBytes(world, host);
  const allBytes = Object.values(wanted).reduce((sum, bytes) => sum + bytes, 0);
  const share = Math.min(1, targetBytes / Math.max(1, allBytes));
  const part = (bytes: number) => Math.floor(bytes * share);
  const { recent, frequent, metadata, dirty, headers } = wanted;
  const held = {
    recent: part(recent),
    frequent: part(frequent),
    metadata: part(metadata),
    dirty: part(dirty),
    headers: part(headers),
  };
  const sizeBytes = Math.min(allBytes, targetBytes);
  return {
    ...limits,
    sizeBytes,
    targetBytes,
    held,
    logicalBytes: part(logical + metadata + dirty),
    blocks: Math.floor(held.headers / HEADER_BYTES),
    accesses: accessesOf(world, host),
    memoryBytes,
    freeBytes: memoryBytes - othersBytes - sizeBytes,
    reservedBytes: reserved,
  };
}
