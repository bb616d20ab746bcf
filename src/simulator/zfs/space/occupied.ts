/** Calculates the space that an incompressible file or volume occupies, metadata included. */

import { DNODE_POINTERS, indirectBlocks } from '../blocks/indirect-blocks.ts';
import { datasetTables, type MetadataBlock, storedBytes } from '../blocks/metadata-blocks.ts';
import type { Geometry } from '../vdev/layout.ts';
import { allocatedBytes, deflatedBytes } from './allocation.ts';
import { allocationUnitOf } from './allocation-unit.ts';

export interface WrittenData {
  readonly kind: 'filesystem' | 'volume';
  /** The number of full blocks. `blockBytes` is the size of each after compression. */
  readonly blocks: number;
  readonly blockBytes: number;
}

export interface OccupiedSpace {
  /** The raw size, including parity and padding. */
  readonly rawBytes: number;
  /** The size charged to the dataset. */
  readonly referencedBytes: number;
  /** The size without parity and additional copies. */
  readonly logicalBytes: number;
}

/** Metadata is kept twice. */
const METADATA_COPIES = 2;

function metadataOf({ kind, blocks }: WrittenData): readonly MetadataBlock[] {
  const { changing, lasting } = datasetTables(kind);
  const direct = kind === 'volume' ? DNODE_POINTERS.volume : DNODE_POINTERS.file;
  const indirect = blocks === 0 ? [] : indirectBlocks([{ from: 0, to: blocks }], blocks - 1, direct);
  return [
    ...changing,
    ...lasting,
    ...indirect.flatMap((block) => Array.from({ length: block.count }, () => block)),
  ];
}

/** Space in bytes of a dataset with one object of incompressible blocks. Pass 0 blocks for an empty dataset. */
export function occupiedSpace(geometry: Geometry, written: WrittenData): OccupiedSpace {
  const { blocks, blockBytes } = written;
  const unit = allocationUnitOf([geometry]);
  const block = allocatedBytes(geometry, blockBytes);
  let [rawBytes, logicalBytes] = [blocks * block, blocks * blockBytes];
  let referencedBytes = blocks * deflatedBytes(geometry, block);
  for (const metadata of metadataOf(written)) {
    const size = storedBytes(metadata, unit);
    const raw = allocatedBytes(geometry, size);
    rawBytes += METADATA_COPIES * raw;
    referencedBytes += METADATA_COPIES * deflatedBytes(geometry, raw);
    logicalBytes += size;
  }
  return { rawBytes, referencedBytes, logicalBytes };
}
