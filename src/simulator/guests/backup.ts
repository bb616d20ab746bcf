/** Guest backups as `vzdump` writes them: one file with the configuration and the contents of the volumes. */
import type { Context } from '../kernel/types.ts';
import { byteLength, piecesOf, recordContent } from '../os/files/content.ts';
import { findGuestDisk } from '../storage/volumes.ts';
import type { FilesToUnpack } from '../zfs/dataset/unpack.ts';
import type { GuestConfig } from './config-text.ts';
import { archiveBytes, filesOfDisk } from './container-disk.ts';
import type { GuestDisk } from './disks.ts';
import type { GuestsWorld, Vmid } from './types.ts';

/** A volume in a backup. */
export interface SavedVolume extends Pick<GuestDisk, 'key' | 'volume' | 'options'> {
  readonly sizeBytes: number;
  /** The disk's content. VMs only. */
  readonly content: string;
  /** The volume's files. Containers only. */
  readonly files: FilesToUnpack;
}

export interface Backup {
  readonly type: 'qemu' | 'lxc';
  readonly vmid: Vmid;
  readonly config: GuestConfig;
  readonly volumes: readonly SavedVolume[];
}

/** The header size of a VM archive (VMA). */
const HEADER_BYTES = 12_288;

/** Bytes of a disk that are not zero. */
export function dataBytes(content: string): number {
  return piecesOf(content).reduce((sum, { kind, bytes }) => sum + (kind === 'zero' ? 0 : bytes), 0);
}

/** The size of the backup file. */
export function backupBytes({ type, volumes }: Backup): number {
  return type === 'lxc'
    ? volumes.reduce((sum, { files }) => sum + archiveBytes(files), 0)
    : volumes.reduce((sum, { content }) => sum + dataBytes(content), HEADER_BYTES);
}

/** Captures a guest's volume, either now or at a snapshot. Returns undefined if the volume does not exist. */
export function saveVolume<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  type: Backup['type'],
  { key, volume, options }: GuestDisk,
  snapshot?: string,
): SavedVolume | undefined {
  const found = findGuestDisk(ctx.world, host, volume);
  if (!found.ok) return undefined;
  const { plugin, volume: disk } = found.value;
  plugin.catchUp(ctx, host, disk);
  const content = type === 'qemu' ? (plugin.content(ctx.world, host, disk) ?? '') : '';
  const files = type === 'lxc' ? filesOfDisk(ctx.world, host, volume, snapshot) : {};
  const sizeBytes = content === '' ? disk.sizeBytes : byteLength(content);
  return { key, volume, options, sizeBytes, content, files };
}

/** Serialises a backup to file content. */
export function writeBackup(backup: Backup): string {
  return recordContent(JSON.stringify(backup), backupBytes(backup));
}

function isBackup(value: unknown): value is Backup {
  return typeof value === 'object' && value !== null && 'volumes' in value && 'config' in value;
}

/** Parses a backup file. Returns undefined if it is truncated or not a backup. */
export function readBackup(content: string): Backup | undefined {
  const [first] = piecesOf(content);
  if (first?.kind !== 'record' || first.bytes !== first.total) return undefined;
  const value: unknown = JSON.parse(first.json);
  return isBackup(value) ? value : undefined;
}
