/** Container mount points: additional volumes and bind-mounted host directories. */

import type { GuestConfig } from '#simulator/guests/config.ts';
import { interfacesText } from '#simulator/guests/container-files.ts';
import {
  formatDiskEntry,
  type GuestDisk,
  guestDisks,
  parseDiskEntry,
  rootFirst,
} from '#simulator/guests/disks.ts';
import { parseVolumeRequest } from '#simulator/guests/vm-disks.ts';
import { formatSize } from '#simulator/settings/values.ts';
import { activateVolume } from '#simulator/storage/activate.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { usableStorage } from '#simulator/storage/config.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { makeDirectory, readFile, writeFile } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { ContainerView, Process } from '../../types.ts';
import { newContainerDisk } from './new-disk.ts';

const MOUNT_POINT = /^mp\d+$/;

function isOnNfs({ ctx, host }: Process, { volume }: GuestDisk): boolean {
  const storage = usableStorage(ctx.world, host, storageOf(volume));
  return storage.ok && storage.value.type === 'nfs';
}

/** The host path or device behind a container's disk, or undefined if the volume is missing. */
function sourceOf({ ctx, host }: Process, { volume }: GuestDisk): string | undefined {
  if (volume.startsWith('/')) return volume;
  const found = findVolume(ctx.world, host, volume);
  return found.ok ? (found.value.device ?? found.value.path) : undefined;
}

/**
 * Activates a container's volumes, as every command does before it mounts them.
 * @throws PveError for the first volume that is not available
 */
export function requireVolumes({ ctx, host }: Process, disks: readonly GuestDisk[]): void {
  for (const { volume } of rootFirst(disks)) {
    valueOrFail(activateVolume(ctx.world, host, volume));
  }
}

/** The container as processes inside it see it. Undefined if its root disk is missing or a disk is on NFS. */
function containerView(process: Process, vmid: string, config: GuestConfig): ContainerView | undefined {
  const disks = guestDisks(config);
  const rootfs = disks.find(({ key }) => key === 'rootfs');
  const root = rootfs && sourceOf(process, rootfs);
  if (root === undefined || disks.some((disk) => isOnNfs(process, disk))) return undefined;
  const mounts = disks.flatMap((disk) => {
    const source = MOUNT_POINT.test(disk.key) ? sourceOf(process, disk) : undefined;
    return source === undefined ? [] : [{ at: disk.options.mp ?? '/', source }];
  });
  return { vmid, root, hostname: config.hostname ?? `CT${vmid}`, mounts };
}

/**
 * Returns the `containerView` for a command that shows or changes the container's files.
 * @throws NotSimulated if a disk is on NFS
 */
export function openContainer(
  process: Process,
  vmid: string,
  config: GuestConfig,
): ContainerView | undefined {
  if (guestDisks(config).some((disk) => isOnNfs(process, disk)))
    throw new NotSimulated('files of a container on NFS');
  return containerView(process, vmid, config);
}

/**
 * Returns a mount point's configuration value. `vmdata:4` allocates a new 4 GiB volume, which is appended to `made`.
 * @throws PveError
 */
function allocateMount(
  process: Process,
  vmid: string,
  { volume, options }: Omit<GuestDisk, 'key' | 'isCdrom'>,
  made: VolumeId[],
): string {
  const asked = parseVolumeRequest(volume);
  if (asked?.storage === undefined) return formatDiskEntry({ volume, options });
  const { storage, sizeBytes } = asked;
  const disk = newContainerDisk(process, { storage, vmid, sizeBytes }, {});
  made.push(disk);
  return formatDiskEntry({ volume: disk, options: { ...options, size: formatSize(sizeBytes) } });
}

/**
 * Allocates the volumes that the mount points request. Returns the updated settings and the new volumes.
 * @throws PveError after freeing any volumes already allocated
 */
export function allocateMounts(
  process: Process,
  vmid: string,
  settings: GuestConfig,
): { readonly config: GuestConfig; readonly made: readonly VolumeId[] } {
  const made: VolumeId[] = [];
  try {
    const all = Object.entries(settings).map(([key, text]) =>
      MOUNT_POINT.test(key)
        ? [key, allocateMount(process, vmid, parseDiskEntry(key, text), made)]
        : [key, text],
    );
    return { config: Object.fromEntries(all), made };
  } catch (error) {
    freeAllocatedVolumes(process, made);
    throw error;
  }
}

/** Frees the volumes allocated by an operation that then failed. */
export function freeAllocatedVolumes({ ctx, host }: Process, made: readonly VolumeId[]): void {
  for (const volume of made) freeVolume(ctx, host, volume);
}

/** Writes the host name and the network settings into the container's files. A real node does so at the next start. */
export function updateContainerFiles(process: Process, vmid: string, config: GuestConfig): void {
  const container = containerView(process, vmid, config);
  if (!container) return;
  const place = { ctx: process.ctx, host: process.host, container, cwd: '/' };
  const update = (path: string, change: (text: string) => string) => {
    const old = readFile(place, path);
    if (old.ok && change(old.value) !== old.value) writeFile(place, path, change(old.value));
  };
  update('/etc/hostname', () => `${container.hostname}\n`);
  update('/etc/hosts', (text) => text.replace(/^127\.0\.1\.1 .*/m, `127.0.1.1 ${container.hostname}`));
  update('/etc/network/interfaces', () => interfacesText(config));
}

/** Creates the mount point directories inside the container. */
export function makeMountDirectories(process: Process, vmid: string, config: GuestConfig): void {
  const container = containerView(process, vmid, config);
  const { ctx, host } = process;
  for (const { at } of container?.mounts ?? []) {
    const names = at.split('/').filter(Boolean);
    const paths = names.map((_, index) => `/${names.slice(0, index + 1).join('/')}`);
    const place = { ctx, host, cwd: '/', ...(container ? { container: { ...container, mounts: [] } } : {}) };
    for (const path of paths) makeDirectory(place, path);
  }
}
