/** Estimates a stream's size as `zfs send -nv` does (`dmu_send_estimate_fast()`). */
import type { ObjectTree } from '../blocks/types.ts';
import { spaceBornAfter } from '../space/tree-space.ts';
import { RECORD_BYTES } from './records.ts';

/** The size of a pointer in an indirect block. Pointers are not sent. */
const POINTER_BYTES = 128;
/** The begin and end records. */
const FRAME_RECORDS = 2;

export interface EstimateInput {
  readonly tree: ObjectTree;
  /** Only blocks born after this transaction group count. */
  readonly sinceTxg: number;
  /** The `recordsize` or `volblocksize`. The estimate assumes this size for all blocks. */
  readonly blockBytes: number;
  /** Whether blocks are sent compressed (`-c` or `-w`). */
  readonly isCompressed: boolean;
}

/**
 * Estimates the stream's size in bytes. The tree's size includes its metadata, so one pointer per block is
 * subtracted.
 */
export function estimatedBytes({ tree, sinceTxg, blockBytes, isCompressed }: EstimateInput): number {
  const { logicalBytes, physicalBytes } = spaceBornAfter(tree, sinceTxg);
  const blocks = Math.floor(logicalBytes / blockBytes);
  const size = isCompressed ? physicalBytes : logicalBytes;
  return size + blocks * (RECORD_BYTES - POINTER_BYTES) + FRAME_RECORDS * RECORD_BYTES;
}
