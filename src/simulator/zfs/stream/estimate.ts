/** Estimates a stream's size as `zfs send -nv` does (`dmu_send_estimate_fast()`). */
import type { ObjectTree } from '../blocks/types.ts';
import { spaceBornAfter } from '../space/tree-space.ts';
import { RECORD_BYTES } from './records.ts';

/** A pointer in an indirect block, which is not sent. */
const POINTER_BYTES = 128;
/** The begin and end records. */
const FRAME_RECORDS = 2;

export interface EstimateInput {
  readonly tree: ObjectTree;
  /** Only blocks born after this transaction group count. */
  readonly sinceTxg: number;
  /** recordsize or volblocksize: all blocks are taken to have it. */
  readonly blockBytes: number;
  /** `-c` or `-w`. */
  readonly isCompressed: boolean;
}

/** Metadata is counted as data, so one pointer per block is subtracted again. */
export function estimatedBytes({ tree, sinceTxg, blockBytes, isCompressed }: EstimateInput): number {
  const { logicalBytes, physicalBytes } = spaceBornAfter(tree, sinceTxg);
  const blocks = Math.floor(logicalBytes / blockBytes);
  const size = isCompressed ? physicalBytes : logicalBytes;
  return size + blocks * (RECORD_BYTES - POINTER_BYTES) + FRAME_RECORDS * RECORD_BYTES;
}
