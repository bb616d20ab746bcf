/**
 * ZFS blocks and the objects that refer to them. All of these are immutable, because live datasets and snapshots
 * share them.
 */

/** A data virtual address (DVA): the location of one copy of a block run. */
export interface Dva {
  /** `id` of the top-level vdev. */
  readonly vdev: number;
  /** The byte offset of the first block within the vdev's allocatable space. */
  readonly offset: number;
  /** Raw bytes per block, including parity and padding. The blocks of a run are contiguous. */
  readonly allocatedBytes: number;
}

/** Consecutive blocks of equal size. In each copy, block `first + i` is at `offset + i · allocatedBytes`. */
export interface BlockRun {
  readonly first: number;
  readonly count: number;
  /** The size of one block before and after compression. */
  readonly logicalBytes: number;
  readonly physicalBytes: number;
  /** The logical birth: the transaction group in which the blocks, or this reference to them, were written. */
  readonly birthTxg: number;
  /** The physical birth, if it is earlier than `birthTxg` (`BP_GET_PHYSICAL_BIRTH()`). */
  readonly writtenTxg?: number;
  /** One entry per copy, 1 to 3; none if the data is embedded in the block pointer. */
  readonly dvas: readonly Dva[];
  /**
   * The space charged to a dataset for one block with all its copies: raw bytes scaled by the deflate ratio at birth.
   */
  readonly chargedBytes: number;
  /** The blocks are deduplicated or cloned, so other objects may refer to them too. */
  readonly shared?: 'dedup' | 'clone';
}

export interface StoredObject {
  /** The object number, which is a file's inode number. It survives a rename. */
  readonly id: number;
  readonly kind: 'file' | 'directory' | 'symlink' | 'volume';
  /** File or volume: its content (see os/files/content.ts); symlink: the target; directory: empty. */
  readonly content: string;
  /** The block size: recordsize or volblocksize, or the size of a small file's only block. */
  readonly blockBytes: number;
  /** The blocks on disk, sorted by `first`. Gaps between runs are holes. */
  readonly runs: readonly BlockRun[];
  /** Indirect blocks, rewritten on every change. */
  readonly metadata: readonly BlockRun[];
  /** Byte ranges written since the last transaction group, which have no blocks yet. */
  readonly dirty: readonly { readonly from: number; readonly to: number }[];
  /** The blocks were cloned from another file, and their indirect blocks are not written yet. */
  readonly isCloned?: boolean;
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
  readonly modifiedAtMs: number;
  /** The last change of name or permissions; absent if there was none since the content changed. */
  readonly changedAtMs?: number;
  /** The last recorded access; absent if there was none since it was created or changed. */
  readonly accessedAtMs?: number;
}

/** All objects of a dataset at one point in time. */
export interface ObjectTree {
  /**
   * The objects, by path below the mount point without a leading slash. '' is the root directory, or a volume's only
   * object.
   */
  readonly objects: Readonly<Record<string, StoredObject>>;
  readonly nextObjectId: number;
  /** The dataset's own metadata: object set, dnodes and directory tables. */
  readonly metadata: readonly BlockRun[];
}

/** The transaction group in which the blocks were physically written. */
export function physicalBirthTxg(run: Pick<BlockRun, 'birthTxg' | 'writtenTxg'>): number {
  return run.writtenTxg ?? run.birthTxg;
}
