/** Copies a disk that is not in use to another node: as a ZFS stream or, if it is a file, with dd. */
import { dataBytes } from '../guests/backup.ts';
import type { Context } from '../kernel/types.ts';
import { ddSummary, transferText } from '../os/disks/dd-text.ts';
import { allocateVolume, freeVolume, unusedVolumeName } from '../storage/allocate.ts';
import type { CopyFailure } from '../storage/copy-failure.ts';
import { copyVolume, estimateExport, sendFailure } from '../storage/copy-volume.ts';
import { mirrorVolume } from '../storage/mirror-volume.ts';
import { deleteVolumeSnapshot, snapshotVolume } from '../storage/snapshots.ts';
import { storageStatus } from '../storage/status.ts';
import { storageRefusalText } from '../storage/texts.ts';
import { type StreamTransfer, sendProgressLine, sentBytes } from '../storage/transfer.ts';
import type { Storage, StorageResult, Volume, VolumeId } from '../storage/types.ts';
import { findGuestDisk, volumesOf } from '../storage/volumes.ts';
import { SNAPSHOT } from './snapshot.ts';
import type { Migration, MigrationWorld } from './types.ts';

/** `pvesm export` of a file reads blocks of this size. */
const BLOCK_BYTES = 4096;

export interface Transport {
  /** The format of `pvesm export`. */
  readonly format: 'zfs' | 'raw+size';
  /** The target's message if it already has a volume of this name. */
  readonly conflict?: string;
  /** Prepares the copy and returns its opening log lines. */
  prepare(): StorageResult<readonly string[]>;
  /** The number of bytes sent until the copy ends or the target refuses it. Valid only after `prepare`. */
  bytes(): number;
  progressLine(transfer: StreamTransfer): string;
  /** The log lines at the end of the copy. */
  closingLines(transfer: StreamTransfer): readonly string[];
  /** The sender's error message if the target stops reading. */
  readonly brokenPipe: string;
  /** Creates the copy on the target and returns its volume id, or the failure. */
  importOnTarget(): VolumeId | CopyFailure;
}

type BaseTransport = Omit<Transport, 'conflict'>;

function nameOf(id: VolumeId): string {
  return id.replace(/^.*[:/]/, '').replace(/\.raw$/, '');
}

function asStream<W extends MigrationWorld>(
  ctx: Context<W>,
  { host, target }: Migration,
  { id: volume, dataset = '' }: Volume,
  storage: Storage,
  name: string,
): BaseTransport {
  const wanted = { volume, snapshot: SNAPSHOT, target, targetDataset: `${storage.properties.pool}/${name}` };
  return {
    format: 'zfs',
    prepare() {
      const taken = snapshotVolume(ctx, host, volume, SNAPSHOT);
      if (!taken.ok) return taken;
      const planned = estimateExport(ctx, host, wanted);
      return planned.ok ? { ok: true, value: planned.value.lines } : planned;
    },
    bytes() {
      const estimated = estimateExport(ctx, host, wanted);
      return estimated.ok ? estimated.value.bytes : 0;
    },
    progressLine: (transfer) => sendProgressLine(ctx.world, host, `${dataset}@${SNAPSHOT}`, transfer),
    closingLines: () => [],
    brokenPipe: sendFailure(dataset, wanted),
    importOnTarget() {
      const failure = copyVolume(ctx, host, wanted);
      if (failure) return failure;
      const copy = `${storage.id}:${name}`;
      deleteVolumeSnapshot(ctx, target, copy, SNAPSHOT);
      return copy;
    },
  };
}

function asFile<W extends MigrationWorld>(
  ctx: Context<W>,
  { host, target, vmid, kind }: Migration,
  { id: volume, sizeBytes, path }: Volume,
  storage: Storage,
  name: string,
): BaseTransport {
  const { nowMs } = ctx;
  const brokenPipe = `command 'dd 'if=${path}' 'bs=4k' 'status=progress'' failed: got signal 13`;
  const secondsOf = ({ startedAtMs }: StreamTransfer) => (nowMs - startedAtMs) / 1000;
  return {
    format: 'raw+size',
    prepare() {
      const disk = findGuestDisk(ctx.world, host, volume);
      if (!disk.ok) return disk;
      const line = disk.value.plugin.madeLine?.(disk.value.volume);
      return { ok: true, value: line === undefined ? [] : [line] };
    },
    bytes() {
      const { state, availableBytes } = storageStatus(ctx.world, target, storage);
      const disk = findGuestDisk(ctx.world, host, volume);
      if (state !== 'active' || availableBytes >= sizeBytes || !disk.ok) return sizeBytes;
      const content = disk.value.plugin.content(ctx.world, host, disk.value.volume) ?? '';
      return dataBytes(content) > availableBytes ? availableBytes : sizeBytes;
    },
    progressLine: (transfer) =>
      transferText(Math.floor(sentBytes(transfer, nowMs) / BLOCK_BYTES) * BLOCK_BYTES, secondsOf(transfer)),
    closingLines(transfer) {
      const blocks = Math.floor(sizeBytes / BLOCK_BYTES);
      const copied = { blocksIn: blocks, blocksOut: blocks, partIn: 0, partOut: 0 };
      const text = ddSummary({ ...copied, bytes: sizeBytes, seconds: secondsOf(transfer) }, 'default');
      return text.trimEnd().split('\n');
    },
    brokenPipe,
    importOnTarget() {
      const wanted = { storage: storage.id, vmid, name, sizeBytes, isForContainer: kind.noun === 'CT' };
      const made = allocateVolume(ctx, target, { ...wanted, format: 'raw' });
      if (!made.ok) return { receiver: [storageRefusalText(made.refusal)], sender: [brokenPipe] };
      if (mirrorVolume(ctx, { host, target, volume, copy: made.value })) return made.value;
      const freed = freeVolume(ctx, target, made.value);
      const file = freed.ok ? freed.value.path : made.value;
      const receiver = [
        `dd: error writing '${file}': No space left on device`,
        `command 'dd 'of=${file}' 'conv=sparse' 'bs=64k'' failed: exit code 1`,
      ];
      return { receiver, sender: [brokenPipe] };
    },
  };
}

/**
 * Creates the transport of a volume to a storage on the target. The volume keeps its name, or gets the next free one
 * if that is taken.
 */
export function transportOf<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  source: Volume,
  storage: Storage,
): Transport {
  const there = volumesOf(ctx.world, migration.target, storage);
  const taken = there.find(({ id }) => nameOf(id) === nameOf(source.id));
  const format = source.format === 'subvol' ? 'subvol' : 'raw';
  const name = taken ? unusedVolumeName(there, { format, vmid: migration.vmid }) : nameOf(source.id);
  const transport = (source.dataset === undefined ? asFile : asStream)(ctx, migration, source, storage, name);
  if (!taken) return transport;
  const what = taken.dataset === undefined ? `file '${taken.path}'` : `volume '${taken.dataset}'`;
  return { ...transport, conflict: `${what} already exists` };
}
