/**
 * Models the in-memory read cache (ARC). Blocks are not tracked individually: the size is computed on demand from the
 * data written or read since the import, capped by the available memory.
 */
import { arcLimits, hostMemory, reservedBytes } from './arc-limits.ts';
import { accessesOf, objectReadsOf, readsOf } from './arc-reads.ts';
import { type BlockRun, physicalBirthTxg, type StoredObject } from './blocks/types.ts';
import type { Dataset } from './dataset-types.ts';
import { importedPools, zfsOf } from './pool-state.ts';
import type { ArcAccesses, ArcLimits, Pool, ZfsWorld } from './types.ts';

/** Assumed share of its disk that a guest reads while booting. */
const BOOT_SHARE = 1 / 4;
/** Size of the ARC's header for each block (`arc_buf_hdr_t`). */
const HEADER_BYTES = 240;

/** Bytes in the ARC by category, compressed as on disk. */
interface ArcContents {
  /** Data that was read or written once. */
  recent: number;
  /** Data that was read again while cached. */
  frequent: number;
  metadata: number;
  /** Written data that is not yet part of a transaction group. */
  dirty: number;
  /** Per-block headers. */
  headers: number;
}

/** The read cache of a host; sizes in bytes. */
export interface ArcView extends ArcLimits {
  readonly sizeBytes: number;
  /** The current target size (`arc_c`). */
  readonly targetBytes: number;
  readonly held: Readonly<ArcContents>;
  /** Uncompressed size of the contents. */
  readonly logicalBytes: number;
  readonly blocks: number;
  readonly accesses: ArcAccesses;
  readonly memoryBytes: number;
  /** Unused host memory. The page cache of other file systems counts as free. */
  readonly freeBytes: number;
  /** Memory that the ARC leaves free for the system. */
  readonly reservedBytes: number;
}

function sizeOf(runs: readonly BlockRun[], as: 'physicalBytes' | 'logicalBytes' = 'physicalBytes'): number {
  return runs.reduce((sum, run) => sum + (run.dvas.length > 0 ? run.count * run[as] : 0), 0);
}

/** Bytes of the blocks that were written since the import, or read. */
function touchedBytes(pool: Pool, dataset: Dataset, object: StoredObject): number {
  const { sinceTxg } = readsOf(pool);
  const readBlocks = Math.ceil((objectReadsOf(pool, dataset, object)?.upToBytes ?? 0) / object.blockBytes);
  const touched = object.runs.map((run) => {
    const count = physicalBirthTxg(run) > sinceTxg ? run.count : Math.min(run.count, readBlocks - run.first);
    return { ...run, count: Math.max(0, count) };
  });
  return sizeOf(touched);
}

/**
 * Bytes that the host's pools would cache with unlimited memory. `logical` is the uncompressed size of the file data.
 */
function wantedBytes(world: ZfsWorld, host: string): ArcContents & { readonly logical: number } {
  let logical = 0;
  const held: ArcContents = { recent: 0, frequent: 0, metadata: 0, dirty: 0, headers: 0 };
  const writers = zfsOf(world, host)?.writers ?? {};
  for (const pool of importedPools(world, host)) {
    held.dirty += pool.openBytes ?? 0;
    held.metadata += sizeOf(pool.content.tables);
    for (const [name, dataset] of Object.entries(pool.content.datasets)) {
      held.metadata += sizeOf(dataset.head.metadata);
      for (const object of Object.values(dataset.head.objects)) {
        const bootBytes = writers[name] ? Math.floor(BOOT_SHARE * sizeOf(object.runs)) : 0;
        const bytes = Math.max(touchedBytes(pool, dataset, object), bootBytes);
        held[objectReadsOf(pool, dataset, object)?.isFrequent ? 'frequent' : 'recent'] += bytes;
        if (bytes > 0) logical += (bytes / sizeOf(object.runs)) * sizeOf(object.runs, 'logicalBytes');
        held.headers += Math.ceil(bytes / object.blockBytes) * HEADER_BYTES;
      }
    }
  }
  return { ...held, logical };
}

/** Computes the ARC's state, given that the rest of the host uses `othersBytes`. The ARC shrinks to fit. */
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
