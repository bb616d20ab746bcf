/** The record types of a `zfs send` stream (`dmu_replay_record` in zfs_ioctl.h). */

/** The encryption parameters carried by a raw stream. */
export interface SentKey {
  readonly suite: string;
  readonly keyFormat: 'passphrase' | 'hex' | 'raw';
  readonly keyLocation: string;
  readonly keyDigest: string;
}

/** The position at which an interrupted stream resumes. */
export interface ResumePoint {
  readonly object: number;
  /** Byte offset within the object. */
  readonly offset: number;
}

/** Begins the stream of one snapshot. */
export interface BeginRecord {
  readonly kind: 'begin';
  /** The sent snapshot, as `pool/fs@snap`. A head that is sent without a snapshot is `pool/fs@--head--`. */
  readonly toName: string;
  readonly toGuid: string;
  /** The GUID of the incremental source; absent in a full stream. */
  readonly fromGuid?: string;
  /** The source is in another dataset, so the receiver creates a clone. */
  readonly isClone?: true;
  readonly type: 'filesystem' | 'volume';
  readonly createdAtMs: number;
  readonly snapshotProperties: Readonly<Record<string, string>>;
  readonly volume?: { readonly bytes: number; readonly blockBytes: number };
  /** Ids of all objects in the snapshot. The receiver frees the others. */
  readonly ids: readonly number[];
  readonly nextObjectId: number;
  /** Blocks are sent as stored on disk: compressed (`-c`) or encrypted (`-w`). */
  readonly isCompressed?: true;
  readonly key?: SentKey;
  readonly resume?: ResumePoint;
}

/** An object that is new or changed. */
export interface ObjectRecord {
  readonly kind: 'object';
  readonly id: number;
  readonly path: string;
  readonly type: 'file' | 'directory' | 'symlink' | 'volume';
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
  readonly modifiedAtMs: number;
  readonly changedAtMs?: number;
  readonly accessedAtMs?: number;
  readonly blockBytes: number;
  readonly sizeBytes: number;
  /** Target of a symlink. */
  readonly target?: string;
  /** Ranges of existing blocks; the gaps are holes. */
  readonly present: readonly (readonly [from: number, to: number])[];
}

/** Consecutive blocks of an object. A real stream has one record for each block. */
export interface WriteRecord {
  readonly kind: 'write';
  readonly object: number;
  /** Byte offset within the object, aligned to blocks. */
  readonly at: number;
  readonly blockBytes: number;
  /** Stream bytes per block; less than `blockBytes` if compressed. */
  readonly sentBytes: number;
  readonly content: string;
}

export interface EndRecord {
  readonly kind: 'end';
}

/** A dataset's entry in the package header (`-R`, `-p`). */
export interface SentDataset {
  readonly name: string;
  readonly guid: string;
  /** For a clone, the GUID of its origin snapshot. */
  readonly originGuid?: string;
  readonly properties: Readonly<Record<string, string>>;
  readonly snapshots: readonly {
    readonly name: string;
    readonly guid: string;
    readonly properties: Readonly<Record<string, string>>;
    readonly holds: readonly string[];
  }[];
}

/** Begins a package of several streams. */
export interface PackageRecord {
  readonly kind: 'package';
  /** `pool/fs@snap` of the package's root dataset. */
  readonly toName: string;
  /** The name of the incremental source snapshot, without the dataset. */
  readonly fromSnapshot?: string;
  readonly isRecursive: boolean;
  /** Whether the package includes properties (`-p`, `-R`). */
  readonly hasProperties: boolean;
  /** Whether the package includes snapshot holds (`-h`). */
  readonly hasHolds: boolean;
  readonly datasets: readonly SentDataset[];
}

export interface PackageEndRecord {
  readonly kind: 'package-end';
}

export type StreamRecord =
  BeginRecord | ObjectRecord | WriteRecord | EndRecord | PackageRecord | PackageEndRecord;

/** Size of a record without its payload. */
export const RECORD_BYTES = 312;
/** An object record, its attributes, and the record that frees the range past its end. */
const OBJECT_BYTES = RECORD_BYTES + 176 + RECORD_BYTES;

/** Length of a record in a real stream, in bytes. */
export function recordBytes(record: StreamRecord, blocks: number): number {
  switch (record.kind) {
    case 'object':
      return OBJECT_BYTES;
    case 'write':
      return blocks * (RECORD_BYTES + record.sentBytes);
    case 'package':
      return 2 * RECORD_BYTES + JSON.stringify(record.datasets).length;
    default:
      return RECORD_BYTES;
  }
}
