/** Sizes of a dataset's metadata blocks, before and after compression. */
import { type AllocationUnit, roundUpToUnit } from '../space/allocation-unit.ts';
import { KIB } from '../space/rounding.ts';

export interface MetadataBlock {
  readonly logicalBytes: number;
  /** Size after compression. A precision of 512 bytes is sufficient. */
  readonly compressedBytes: number;
}

/** On-disk size of one copy. Metadata is always compressed, and never stored larger than its logical size. */
export function storedBytes({ logicalBytes, compressedBytes }: MetadataBlock, unit: AllocationUnit): number {
  return Math.min(logicalBytes, roundUpToUnit(compressedBytes, unit));
}

function block(logicalBytes: number, compressedBytes: number): MetadataBlock {
  return { logicalBytes, compressedBytes };
}

/** Levels of indirect blocks above a dataset's dnodes, each with a single pointer. */
const DNODE_TREE = Array.from({ length: 5 }, () => block(128 * KIB, 1024));

export interface DatasetTables {
  /** Blocks rewritten with each change: the object set first, then the dnode tree and the dnodes. */
  readonly changing: readonly MetadataBlock[];
  /** Written once: tables of names and attributes. */
  readonly lasting: readonly MetadataBlock[];
}

const NAME_TABLES = [block(16 * KIB, 3584), block(16 * KIB, 512), block(1024, 512), block(1536, 512)];

/**
 * The blocks of a new dataset. Only these sizes explain `refer`, `logicalreferenced` and the `zfs send` estimates of
 * all recorded pools, from 512-byte to 8 KiB sectors.
 */
const PLAIN: Readonly<Record<'filesystem' | 'volume', DatasetTables>> = {
  filesystem: {
    changing: [block(4 * KIB, 1024), ...DNODE_TREE, block(16 * KIB, 512), block(16 * KIB, 512)],
    lasting: NAME_TABLES,
  },
  volume: { changing: [block(4 * KIB, 512), ...DNODE_TREE, block(16 * KIB, 512)], lasting: [] },
};

/**
 * With encryption, dnodes do not compress and small tables cannot be embedded. Derived from recorded `refer` values.
 */
const [FULL_DNODES, SMALL_TABLE] = [block(16 * KIB, 16 * KIB), block(512, 512)];
const ENCRYPTED: typeof PLAIN = {
  filesystem: {
    changing: [block(4 * KIB, 1024), ...DNODE_TREE, FULL_DNODES, FULL_DNODES],
    lasting: [...NAME_TABLES, ...Array.from({ length: 5 }, () => SMALL_TABLE)],
  },
  volume: { changing: [block(4 * KIB, 512), ...DNODE_TREE, FULL_DNODES], lasting: [SMALL_TABLE] },
};

export function datasetTables(type: 'filesystem' | 'volume', isEncrypted = false): DatasetTables {
  return (isEncrypted ? ENCRYPTED : PLAIN)[type];
}
