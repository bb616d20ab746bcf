/** Calculates the space that an incompressible file or volume occupies, metadata included. */

import { DIRECT, indirectBlocks } from '../blocks/indirect-blocks.ts';
import { datasetTables, type MetadataBlock, storedBytes } from '../blocks/metadata-blocks.ts';
import type { Geometry } from '../vdev/layout.ts';
import { allocatedBytes, deflatedBytes } from './allocation.ts';
import { grainOf } from './grain.ts';

export interface Written {
  readonly kind: 'filesystem' | 'volume';
  /** Full blocks, and their size after compression. */
  readonly blocks: number;
  readonly blockBytes: number;
}

export interface Occupied {
  /** Parity and padding included. */
  readonly rawBytes: number;
  /** As charged to the dataset. */
  readonly referencedBytes: number;
  /** Before parity and copies. */
  readonly logicalBytes: number;
}

/** Metadata is kept twice. */
const METADATA_COPIES = 2;

function metadataOf({ kind, blocks }: Written): readonly MetadataBlock[] {
  const { changing, lasting } = datasetTables(kind);
  const direct = kind === 'volume' ? DIRECT.volume : DIRECT.file;
  const indirect = blocks === 0 ? [] : indirectBlocks([{ from: 0, to: blocks }], blocks - 1, direct);
  return [
    ...changing,
    ...lasting,
    ...indirect.flatMap((block) => Array.from({ length: block.count }, () => block)),
  ];
}

/** Space in bytes of a dataset with one object of incompressible blocks. Pass 0 blocks for an empty dataset. */
export function occupiedSpace(geometry: Geometry, written: Written): Occupied {
  const { blocks, blockBytes } = written;
  const grain = grainOf([geometry]);
  const block = allocatedBytes(geometry, blockBytes);
  let [rawBytes, logicalBytes] = [blocks * block, blocks * blockBytes];
  let referencedBytes = blocks * deflatedBytes(geometry, block);
  for (const metadata of metadataOf(written)) {
    const size = storedBytes(metadata, grain);
    const raw = allocatedBytes(geometry, size);
    rawBytes += METADATA_COPIES * raw;
    referencedBytes += METADATA_COPIES * deflatedBytes(geometry, raw);
    logicalBytes += size;
  }
  return { rawBytes, referencedBytes, logicalBytes };
}
