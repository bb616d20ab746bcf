/** Types for Proxmox VE storages (the entries of `/etc/pve/storage.cfg`), their volumes and their errors. */

import type { CephWorld } from '../ceph/types.ts';
import type { Errno } from '../os/types.ts';
import type { TasksWorld } from '../tasks/types.ts';
import type { ZfsWorld } from '../zfs/types.ts';

export type Content = 'images' | 'rootdir' | 'iso' | 'vztmpl' | 'backup' | 'import' | 'snippets';

/** One entry of `storage.cfg`. */
export interface Storage {
  readonly id: string;
  /** The storage type: `dir`, `zfspool`, `rbd`, `cephfs` or `nfs`. Other types are preserved but not simulated. */
  readonly type: string;
  readonly content: readonly string[];
  /** The nodes to which the storage is restricted; absent if it is available on all. */
  readonly nodes?: readonly string[];
  readonly isDisabled: boolean;
  /** The raw properties from the file. */
  readonly properties: Readonly<Record<string, string>>;
}

/** A volume id in the form `STORAGE:NAME`, such as `vmdata:vm-100-disk-0`. */
export type VolumeId = string;

/** An existing volume. */
export interface Volume {
  readonly id: VolumeId;
  readonly storage: string;
  /** `raw`, `subvol`, `iso`, `tzst`, or a backup's extension, such as `vma.zst`. */
  readonly format: string;
  readonly content: Content;
  readonly sizeBytes: number;
  /** The owning guest, if the name contains a VMID. */
  readonly vmid?: string;
  /** The full dataset name, on a ZFS storage. */
  readonly dataset?: string;
  /** Pool and name of the image, on an RBD storage. */
  readonly image?: string;
  /** The path of the volume's file or device. */
  readonly path: string;
  /** On an RBD storage: the kernel device while the image is mapped. */
  readonly device?: string;
}

/** The reason why a storage operation failed. */
export type StorageRefusal =
  | { readonly rule: 'storage.unknown'; readonly storage: string }
  | { readonly rule: 'storage.not-on-node'; readonly storage: string; readonly node: string }
  | { readonly rule: 'storage.disabled'; readonly storage: string }
  | { readonly rule: 'storage.no-such-content'; readonly storage: string; readonly content: Content }
  /** The storage cannot be activated on this node, for example because its pool is missing. */
  | { readonly rule: 'storage.inactive'; readonly warnings: readonly string[]; readonly problem: string }
  | {
      readonly rule: 'storage.type-not-simulated';
      readonly what: 'volumes' | 'linked clones' | 'guest disks';
      readonly storage: string;
      readonly type: string;
    }
  | { readonly rule: 'volume.bad-id'; readonly volume: VolumeId }
  | { readonly rule: 'volume.missing'; readonly volume: VolumeId }
  /** A ZFS volume has no device link. The tools wait `timeoutS` for it before giving up. */
  | { readonly rule: 'volume.no-device'; readonly volume: VolumeId; readonly timeoutS: number }
  | { readonly rule: 'volume.exists'; readonly dataset: string }
  | { readonly rule: 'volume.not-removed'; readonly path: string; readonly errno: Errno }
  /** The storage does not support snapshots. */
  | { readonly rule: 'volume.no-snapshots' }
  | { readonly rule: 'volume.too-small' | 'volume.base-in-use'; readonly volume: VolumeId }
  | {
      readonly rule: 'volume.no-such-snapshot' | 'volume.not-latest-snapshot';
      readonly volume: VolumeId;
      readonly snapshot: string;
    }
  /** An error message from `rbd` or `zfs`. */
  | { readonly rule: 'storage.rbd-error'; readonly message: string }
  | { readonly rule: 'storage.zfs-error'; readonly message: string };

export type StorageResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly refusal: StorageRefusal };

/** A period in which pvestatd logs the same lines in every round. */
export interface WarningPeriod {
  readonly lines: readonly string[];
  readonly pid: number | undefined;
  readonly boot: number;
  /** The time of the first round. */
  readonly firstAtMs: number;
  /** Absent while the period lasts. */
  readonly endedAtMs?: number;
}

export interface StorageWorld extends TasksWorld, ZfsWorld, CephWorld {
  /** The warnings of pvestatd by host, oldest first. Absent until there is one. */
  storageWarnings?: Readonly<Record<string, readonly WarningPeriod[]>>;
}

declare module '../kernel/types.ts' {
  interface EventMap {
    /** The storages whose I/O is blocked on this host have changed. An empty list means that all I/O has resumed. */
    'storage.io': { stalled: readonly string[] };
  }
}
