/** The file systems that `df` lists, with their space usage. */

import { guestConfig } from '#simulator/guests/config.ts';
import { systemVolume } from '#simulator/guests/disks.ts';
import { bootDisk } from '#simulator/guests/vm-boot.ts';
import { vmTree } from '#simulator/guests/vm-files.ts';
import { diskMounts, ext4Space, mountSpace } from '#simulator/os/disks/disk-file-systems.ts';
import { rootSpace } from '#simulator/os/files/local-space.ts';
import type { BindMount, DiskMount } from '#simulator/os/types.ts';
import { isMounted } from '#simulator/pmxcfs/cluster-status.ts';
import { usedBytes } from '#simulator/pmxcfs/database.ts';
import { isBelowMountPoint } from '#simulator/pmxcfs/paths.ts';
import { mountedDatasetSpace } from '#simulator/storage/directory/files.ts';
import { isSystemRoot, type Mount, mountAt, mountsOf } from '#simulator/zfs/dataset/mounts.ts';
import { realPath } from '../../files.ts';
import { mountedImage } from '../../loop-devices.ts';
import type { ContainerView, Process } from '../../types.ts';

export interface FileSystemRow {
  readonly source: string;
  readonly type: string;
  readonly usedBytes: number;
  readonly freeBytes: number;
  readonly target: string;
}

const CLUSTER_BYTES = 2 ** 27;

function rootRow({ ctx, host }: Process): FileSystemRow {
  const zfsRoot = mountsOf(ctx.world, host).find(({ mountpoint }) =>
    isSystemRoot(ctx.world, host, mountpoint),
  );
  if (zfsRoot) return zfsRow(zfsRoot);
  const source = ctx.world.hardware.hosts[host]?.systemDisk?.root ?? '';
  return { source, type: 'ext4', target: '/', ...rootSpace(ctx.world, host) };
}

function clusterRow({ ctx, host }: Process): FileSystemRow | undefined {
  if (!isMounted(ctx.world, host)) return undefined;
  const used = usedBytes(ctx.world.pmxcfs.hosts[host]?.database);
  return {
    source: '/dev/fuse',
    type: 'fuse',
    usedBytes: used,
    freeBytes: CLUSTER_BYTES - used,
    target: '/etc/pve',
  };
}

function zfsRow(mount: Mount): FileSystemRow {
  const { usedBytes, availableBytes } = mountedDatasetSpace(mount);
  return {
    source: mount.dataset,
    type: 'zfs',
    usedBytes,
    freeBytes: availableBytes,
    target: mount.mountpoint,
  };
}

function diskRow({ ctx, host }: Process, mount: DiskMount): FileSystemRow {
  const { source, type, target } = mount;
  return { source, type, target, ...mountSpace(ctx.world, host, mount) };
}

/** The file system behind a host directory or image that is mounted into a container. */
export function rowOfSource(process: Process, source: string): FileSystemRow | undefined {
  const image = mountedImage(process.ctx.world, process.host, source);
  if (!image) return rowOfPath({ ...process, container: null }, source);
  const { device, ...space } = image;
  return { source: device, type: 'ext4', target: source, ...space };
}

/** A VM's only file system, on the first partition of its disk. */
function vmRows({ ctx: { world }, host }: Process, vmid: string): readonly FileSystemRow[] {
  const config = guestConfig(world, host, 'qemu', vmid) ?? {};
  const disk = systemVolume(world, host, config);
  const tree = vmTree(world, host, vmid);
  if (!disk || !tree) return [];
  const isVirtio = bootDisk(config)?.key.startsWith('virtio');
  const space = ext4Space(Object.values(tree.files), disk.sizeBytes);
  return [{ source: `/dev/${isVirtio ? 'vda1' : 'sda1'}`, type: 'ext4', target: '/', ...space }];
}

/** A container's root file system and mount points. */
function containerRows(process: Process, view: ContainerView): readonly FileSystemRow[] {
  if (view.isVm) return vmRows(process, view.vmid);
  return [{ at: '/', source: view.root }, ...view.mounts].flatMap(({ at, source }) => {
    const row = rowOfSource(process, source);
    return row ? [{ ...row, target: at }] : [];
  });
}

function bindsOf({ ctx, host }: Process): readonly BindMount[] {
  return ctx.world.os[host]?.binds ?? [];
}

/** Lists the mounted file systems that `df` shows for the current host or guest. */
export function fileSystemRows(process: Process): readonly FileSystemRow[] {
  if (process.container) return containerRows(process, process.container);
  const cluster = clusterRow(process);
  return [
    rootRow(process),
    ...(cluster ? [cluster] : []),
    ...mountsOf(process.ctx.world, process.host)
      .filter(({ mountpoint }) => !isSystemRoot(process.ctx.world, process.host, mountpoint))
      .map(zfsRow),
    ...diskMounts(process.ctx.world, process.host).map((mount) => diskRow(process, mount)),
    ...bindsOf(process).flatMap(({ at, source }) => {
      const isImage = mountedImage(process.ctx.world, process.host, source) !== undefined;
      const row = isImage ? rowOfSource(process, source) : undefined;
      return row ? [{ ...row, target: at }] : [];
    }),
  ];
}

/** The file system that contains a path; undefined if the path cannot be resolved. */
export function rowOfPath(process: Process, path: string): FileSystemRow | undefined {
  const found = realPath(process, path);
  if (!found.ok) return undefined;
  if (process.container) {
    const rows = containerRows(process, process.container).filter(({ target }) =>
      `${found.value}/`.startsWith(target === '/' ? target : `${target}/`),
    );
    return rows.toSorted((a, b) => b.target.length - a.target.length)[0];
  }
  const bound = bindsOf(process).findLast(({ at }) => `${found.value}/`.startsWith(`${at}/`));
  if (bound) {
    const row = rowOfSource(process, bound.source);
    return row && { ...row, target: bound.at };
  }
  const cluster = clusterRow(process);
  if (cluster && isBelowMountPoint(found.value)) return cluster;
  const zfs = mountAt(process.ctx.world, process.host, found.value);
  if (zfs) return zfsRow(zfs.mount);
  const mounts = diskMounts(process.ctx.world, process.host);
  const disk = mounts.findLast(({ target }) => `${found.value}/`.startsWith(`${target}/`));
  return disk ? diskRow(process, disk) : rootRow(process);
}
