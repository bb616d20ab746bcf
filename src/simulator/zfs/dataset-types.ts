/** Types for ZFS datasets, snapshots and bookmarks. All of them are immutable. */
import type { ObjectTree } from './blocks/types.ts';

export interface Snapshot {
  /** The part after `@`. */
  readonly name: string;
  readonly guid: string;
  readonly createTxg: number;
  readonly createdAtMs: number;
  readonly tree: ObjectTree;
  /** User holds: the virtual time at which each tag was placed. */
  readonly holds: Readonly<Record<string, number>>;
  readonly properties: Readonly<Record<string, string>>;
  /** Whether `zfs destroy -d` has marked the snapshot for destruction once its last hold or clone is gone. */
  readonly isDeferred: boolean;
}

export interface Bookmark {
  /** The part after `#`. */
  readonly name: string;
  /** The GUID of the source snapshot. */
  readonly guid: string;
  readonly createTxg: number;
  readonly createdAtMs: number;
  readonly referencedBytes: number;
}

export interface Encryption {
  /** The encryption root: the dataset whose key wraps this one's. */
  readonly root: string;
  readonly suite: string;
  readonly keyFormat: 'passphrase' | 'hex' | 'raw';
  readonly keyLocation: string;
  /** The digest of the wrapping key, which `zfs load-key` checks against. */
  readonly keyDigest: string;
  readonly isLoaded: boolean;
}

/** Delegated permissions by grantee, keyed as in `dsl_deleg`: `ul$0` is user 0, on the dataset itself. */
export type Delegations = Readonly<Record<string, readonly string[]>>;

export interface Dataset {
  readonly guid: string;
  readonly type: 'filesystem' | 'volume';
  readonly createTxg: number;
  readonly createdAtMs: number;
  /** Locally set properties, spelled as in zfsprops(7). Numbers are exact decimals. */
  readonly properties: Readonly<Record<string, string>>;
  /** Properties set by `zfs receive`. */
  readonly received: Readonly<Record<string, string>>;
  readonly head: ObjectTree;
  /** The dataset's snapshots, oldest first. */
  readonly snapshots: readonly Snapshot[];
  readonly bookmarks: readonly Bookmark[];
  /** For a clone, the snapshot from which it was created, as `pool/fs@snap`. */
  readonly origin?: string;
  readonly isMounted: boolean;
  /** A receive that was cut off and can be resumed. */
  readonly resume?: ResumableReceive;
  readonly encryption?: Encryption;
  /** The permissions granted with `zfs allow`; absent if there are none. */
  readonly delegations?: Delegations;
}

export interface ResumableReceive {
  readonly token: string;
  readonly toGuid: string;
  readonly receivedBytes: number;
  /** The partial data in the temporary clone (`%recv`); absent if the receive writes to the dataset itself. */
  readonly tree?: ObjectTree;
}
