/**
 * The interface that each storage type implements, like the plugins of pve-storage. Other code calls the
 * type-independent functions in this folder instead.
 */
import type { Context } from '../kernel/types.ts';
import type { WorkloadOptions } from '../os/guest-workload.ts';
import type { Storage, StorageResult, StorageWorld, Volume, VolumeId } from './types.ts';

export type StorageContext = Context<StorageWorld>;

/** The warnings and the final error of a storage that cannot be activated. */
export interface ActivationError {
  readonly warnings: readonly string[];
  readonly problem: string;
}

export interface StorageSpace {
  readonly usedBytes: number;
  readonly availableBytes: number;
}

export interface VolumeSnapshot {
  readonly name: string;
  /** Identifies the snapshot independently of its name. */
  readonly guid: string;
  readonly createdAtMs: number;
}

export interface StoragePlugin {
  /** Whether all nodes see the same volumes, so that nothing is copied when a guest moves. */
  readonly isShared: boolean;
  /** Whether storage replication can copy the volumes to other nodes (`volume_has_feature`). */
  readonly canReplicate: boolean;
  /** The reason why the storage cannot be activated on this host, if there is one. */
  obstacle(world: StorageWorld, host: string, storage: Storage): ActivationError | undefined;
  /** The storage's used and available space; undefined if the underlying pool or dataset is missing. */
  space(world: StorageWorld, host: string, storage: Storage): StorageSpace | undefined;
  volumes(world: StorageWorld, host: string, storage: Storage): readonly Volume[];
  /** Whether reads and writes currently block. */
  isStalled(world: StorageWorld, host: string, storage: Storage): boolean;
  /** The name of the storage type in errors about volume names, such as `zfs`. */
  readonly noun: string;
  /** The path for a volume name, without checking that it exists. Undefined if the name is invalid. */
  path(storage: Storage, name: string): string | undefined;
  /** The operations on guest disks. Absent if they are not simulated for this storage type. */
  readonly disks?: DiskPlugin;
}

/** The operations on guest disks. */
export interface DiskPlugin extends SnapshotPlugin, ContentPlugin {
  /** The supported formats of VM and container volumes. */
  readonly formats: readonly NewDisk['format'][];
  /** The format used for container volumes. */
  readonly containerFormat: NewDisk['format'];
  /** How many seconds a task waits for a volume's device to appear. Absent if it does not wait. */
  readonly deviceTimeoutS?: number;
  /** The number of attempts to remove a busy volume, one second apart, and the final error. */
  readonly busy: { readonly tries: number; readonly problem: (storage: Storage, name: string) => string };
  /** The tool's output when it creates a volume, if any. */
  readonly madeLine?: (volume: Volume) => string;
  /** The tool's output when it resizes a volume that is not in use, if any. */
  readonly resizedLine?: string;
  allocate(ctx: StorageContext, host: string, storage: Storage, disk: NewDisk): StorageResult<VolumeId>;
  /** Removes a volume and its snapshots. */
  free(ctx: StorageContext, host: string, volume: Volume): StorageResult<VolumeId>;
  resize(ctx: StorageContext, host: string, volume: Volume, sizeBytes: number): StorageResult<VolumeId>;
  /** Converts a volume to a template's base volume. Returns its new id. */
  makeBase(ctx: StorageContext, host: string, volume: Volume): StorageResult<VolumeId>;
  /** Creates a linked clone of a base volume. */
  cloneBase(ctx: StorageContext, host: string, base: Volume, name: string): StorageResult<VolumeId>;
}

export interface NewDisk {
  readonly name: string;
  /** `raw`: a block device or its image; `subvol`: a file system of a container. */
  readonly format: 'raw' | 'subvol';
  /** The size in bytes, a multiple of 1 MiB. */
  readonly sizeBytes: number;
}

interface SnapshotPlugin {
  /** Whether a rollback is possible only to the latest snapshot. */
  readonly rollsBackToLatestOnly: boolean;
  /** Lists a volume's snapshots, oldest first. */
  snapshots(world: StorageWorld, host: string, volume: Volume): readonly VolumeSnapshot[];
  takeSnapshot(ctx: StorageContext, host: string, volume: Volume, name: string): StorageResult<VolumeId>;
  deleteSnapshot(ctx: StorageContext, host: string, volume: Volume, name: string): StorageResult<VolumeId>;
  rollBack(ctx: StorageContext, host: string, volume: Volume, name: string): StorageResult<VolumeId>;
}

interface ContentPlugin {
  /** The content of a block volume, now or at a snapshot; undefined if it does not exist. */
  content(world: StorageWorld, host: string, volume: Volume, snapshot?: string): string | undefined;
  /** Writes `part` to a volume at byte offset `at`. Returns false if there is not enough space. */
  write(ctx: StorageContext, host: string, volume: Volume, at: number, part: string): boolean;
  /** Whether the storage has no space for a guest's next write to this volume. */
  isFull(ctx: StorageContext, host: string, volume: Volume): boolean;
  /** Set if writes to a full storage wait instead of failing. */
  readonly blocksWhenFull?: true;
  /** Starts a guest's synthetic write load. */
  startWriting(ctx: StorageContext, host: string, volume: Volume, writer: WorkloadOptions): void;
  stopWriting(ctx: StorageContext, host: string, volume: Volume): void;
  /** Applies the outstanding writes of running guests. */
  catchUp(ctx: StorageContext, host: string, volume: Volume): void;
  /** The time of the guest's last heartbeat on the volume, in virtual milliseconds; undefined if there is none. */
  lastHeartbeatMs(world: StorageWorld, host: string, volume: Volume): number | undefined;
}
