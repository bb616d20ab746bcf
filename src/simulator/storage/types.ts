/** Storages of Proxmox VE: entries of `/etc/pve/storage.cfg`, each seen by every node in its own way. */

import type { CephWorld } from '../ceph/types.ts';
import type { Errno } from '../os/types.ts';
import type { TasksWorld } from '../tasks/types.ts';
import type { ZfsWorld } from '../zfs/types.ts';

export type Content = 'images' | 'rootdir' | 'iso' | 'vztmpl' | 'backup' | 'import' | 'snippets';

/** One entry of `storage.cfg`. */
export interface Storage {
  readonly id: string;
  /** `dir`, `zfspool`, `rbd`, `cephfs`, `nfs`, or a type that is kept as it is written but not simulated. */
  readonly type: string;
  readonly content: readonly string[];
  /** Nodes it is restricted to; absent = all. */
  readonly nodes?: readonly string[];
  readonly isDisabled: boolean;
  /** As written. */
  readonly properties: Readonly<Record<string, string>>;
}

/** `vm-100-disk-0` on a storage, as guests name it: `vmdata:vm-100-disk-0`. */
export type VolumeId = string;

/** A volume that is there. */
export interface Volume {
  readonly id: VolumeId;
  readonly storage: string;
  /** `raw`, `subvol`, `iso`, `tzst`; of a backup its ending: `vma.zst`. */
  readonly format: string;
  readonly content: Content;
  readonly sizeBytes: number;
  /** Guest it belongs to, where its name says so. */
  readonly vmid?: string;
  /** Full name of the data set, on a ZFS storage. */
  readonly dataset?: string;
  /** Pool and name of the image, on an RBD storage. */
  readonly image?: string;
  /** File or device on its host. */
  readonly path: string;
  /** On an RBD storage: the device that the kernel of a host has of it while it is mapped. */
  readonly device?: string;
}

/** Why a storage does not do what it is asked for. */
export type StorageRefusal =
  | { readonly rule: 'storage.unknown'; readonly storage: string }
  | { readonly rule: 'storage.not-on-node'; readonly storage: string; readonly node: string }
  | { readonly rule: 'storage.disabled'; readonly storage: string }
  | { readonly rule: 'storage.no-such-content'; readonly storage: string; readonly content: Content }
  /** It cannot be used on this node as it is: the pool is not there, … */
  | { readonly rule: 'storage.inactive'; readonly warnings: readonly string[]; readonly problem: string }
  | {
      readonly rule: 'storage.type-not-simulated';
      readonly what: 'volumes' | 'linked clones' | 'guest disks';
      readonly storage: string;
      readonly type: string;
    }
  | { readonly rule: 'volume.bad-id'; readonly volume: VolumeId }
  | { readonly rule: 'volume.missing'; readonly volume: VolumeId }
  /** A ZFS volume without a device: the tools look for it this long before they give up. */
  | { readonly rule: 'volume.no-device'; readonly volume: VolumeId; readonly timeoutS: number }
  | { readonly rule: 'volume.exists'; readonly dataset: string }
  | { readonly rule: 'volume.not-removed'; readonly path: string; readonly errno: Errno }
  /** Nothing on this storage can have any. */
  | { readonly rule: 'volume.no-snapshots' }
  | { readonly rule: 'volume.too-small' | 'volume.base-in-use'; readonly volume: VolumeId }
  | {
      readonly rule: 'volume.no-such-snapshot' | 'volume.not-latest-snapshot';
      readonly volume: VolumeId;
      readonly snapshot: string;
    }
  /** What `rbd` or `zfs` say. */
  | { readonly rule: 'storage.rbd-error'; readonly message: string }
  | { readonly rule: 'storage.zfs-error'; readonly message: string };

export type StorageResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly refusal: StorageRefusal };

export interface StorageWorld extends TasksWorld, ZfsWorld, CephWorld {}

declare module '../kernel/types.ts' {
  interface EventMap {
    /** On this host whoever reads or writes on these storages has to wait from now on; an empty list = nobody has to. */
    'storage.io': { stalled: readonly string[] };
  }
}
