/** Mount points of containers: further volumes, and directories of the host. */

import type { GuestConfig } from '../../../simulator/guests/config.ts';
import {
  diskSizeText,
  type GuestDisk,
  guestDisks,
  readDisk,
  writeDisk,
} from '../../../simulator/guests/disks.ts';
import { askedVolume } from '../../../simulator/guests/vm-disks.ts';
import { freeVolume } from '../../../simulator/storage/allocate.ts';
import { usableStorage } from '../../../simulator/storage/config.ts';
import type { VolumeId } from '../../../simulator/storage/types.ts';
import { storageOf } from '../../../simulator/storage/volume-id.ts';
import { findVolume } from '../../../simulator/storage/volumes.ts';
import { makeDirectory } from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { ContainerView, Process } from '../../types.ts';
import { newContainerDisk } from './new-disk.ts';

const MOUNT_POINT = /^mp\d+$/;

function isOnServer({ ctx, host }: Process, { volume }: GuestDisk): boolean {
  const storage = usableStorage(ctx.world, host, storageOf(volume));
  return storage.ok && storage.value.type === 'nfs';
}

/** Where something of a container lies on its host; undefined where it is not there. */
function sourceOf({ ctx, host }: Process, { volume }: GuestDisk): string | undefined {
  if (volume.startsWith('/')) return volume;
  const found = findVolume(ctx.world, host, volume);
  return found.ok ? (found.value.device ?? found.value.path) : undefined;
}

/** A container as those in it see it; undefined when its files are not there. */
export function containerView(
  process: Process,
  vmid: string,
  config: GuestConfig,
): ContainerView | undefined {
  const disks = guestDisks(config);
  const rootfs = disks.find(({ key }) => key === 'rootfs');
  const root = rootfs && sourceOf(process, rootfs);
  if (root === undefined || disks.some((disk) => isOnServer(process, disk))) return undefined;
  const mounts = disks.flatMap((disk) => {
    const source = MOUNT_POINT.test(disk.key) ? sourceOf(process, disk) : undefined;
    return source === undefined ? [] : [{ at: disk.options.mp ?? '/', source }];
  });
  return { vmid, root, hostname: config.hostname ?? `CT${vmid}`, mounts };
}

/** `containerView` for a command that shows or changes the container's files. */
export function openContainer(
  process: Process,
  vmid: string,
  config: GuestConfig,
): ContainerView | undefined {
  if (guestDisks(config).some((disk) => isOnServer(process, disk)))
    throw new NotSimulated('files of a container on NFS');
  return containerView(process, vmid, config);
}

/** The volume of a mount point: `vmdata:4` asks for a new one of so many GiB, which goes into `made`. @throws Failure */
function madeMount(
  process: Process,
  vmid: string,
  { volume, options }: Omit<GuestDisk, 'key' | 'isCdrom'>,
  made: VolumeId[],
): string {
  const asked = askedVolume(volume);
  if (asked?.storage === undefined) return writeDisk({ volume, options });
  const { storage, sizeBytes } = asked;
  const disk = newContainerDisk(process, { storage, vmid, sizeBytes }, {});
  made.push(disk);
  return writeDisk({ volume: disk, options: { ...options, size: diskSizeText(sizeBytes) } });
}

/** Settings with the volumes that their mount points ask for, and which of those are new. @throws Failure, and then nothing is left */
export function withMounts(
  process: Process,
  vmid: string,
  settings: GuestConfig,
): { readonly config: GuestConfig; readonly made: readonly VolumeId[] } {
  const made: VolumeId[] = [];
  try {
    const all = Object.entries(settings).map(([key, text]) =>
      MOUNT_POINT.test(key) ? [key, madeMount(process, vmid, readDisk(key, text), made)] : [key, text],
    );
    return { config: Object.fromEntries(all), made };
  } catch (error) {
    freeMade(process, made);
    throw error;
  }
}

/** Removes volumes that were made for something that failed then. */
export function freeMade({ ctx, host }: Process, made: readonly VolumeId[]): void {
  for (const volume of made) freeVolume(ctx, host, volume);
}

/** Makes the directories that something is mounted on. */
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
