/** A host's mount table, as the kernel lists it. */

import type { World } from '#simulator/cluster.ts';
import { diskMounts } from '#simulator/os/disks/disk-file-systems.ts';
import type { BindMount } from '#simulator/os/types.ts';
import { isMounted } from '#simulator/pmxcfs/cluster-status.ts';
import { hostMemory } from '#simulator/zfs/arc-limits.ts';
import { propertyValue } from '#simulator/zfs/dataset/effective.ts';
import { mountsOf as dataSetMounts } from '#simulator/zfs/dataset/mounts.ts';
import { mountedImage } from '../../loop-devices.ts';

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly type: string;
  readonly options: string;
}

const KIB = 1024;
/** The size of `/run` as a share of the memory. systemd gives it a tenth. */
const RUN_SHARE = 0.1;

/** A host's mounts in the order of mounting. Includes `/etc/pve` while pmxcfs runs. */
export function mountsOf(world: World, host: string): readonly Mount[] {
  const runKib = Math.floor((hostMemory(world, host) * RUN_SHARE) / KIB);
  const safe = 'rw,nosuid,nodev,noexec,relatime';
  const own: Mount[] = [
    { source: 'sysfs', target: '/sys', type: 'sysfs', options: safe },
    { source: 'proc', target: '/proc', type: 'proc', options: safe },
    { source: 'udev', target: '/dev', type: 'devtmpfs', options: 'rw,nosuid,relatime,mode=755,inode64' },
    {
      source: 'devpts',
      target: '/dev/pts',
      type: 'devpts',
      options: 'rw,nosuid,noexec,relatime,gid=5,mode=600,ptmxmode=000',
    },
    {
      source: 'tmpfs',
      target: '/run',
      type: 'tmpfs',
      options: `rw,nosuid,nodev,noexec,relatime,size=${runKib}k,mode=755,inode64`,
    },
    {
      source: world.hardware.hosts[host]?.systemDisk?.root ?? '',
      target: '/',
      type: 'ext4',
      options: 'rw,relatime,errors=remount-ro',
    },
    { source: 'tmpfs', target: '/dev/shm', type: 'tmpfs', options: 'rw,nosuid,nodev,inode64' },
    { source: 'tmpfs', target: '/tmp', type: 'tmpfs', options: 'rw,nosuid,nodev,nr_inodes=1048576,inode64' },
  ];
  const options = 'rw,nosuid,nodev,relatime,user_id=0,group_id=0,default_permissions,allow_other';
  const cluster = { source: '/dev/fuse', target: '/etc/pve', type: 'fuse', options };
  const disks = diskMounts(world, host).map((mount) => ({ ...mount, options: 'rw,relatime' }));
  // With root on ZFS, `/` is one of the dataset mounts.
  const all = [
    ...own.filter(({ source }) => source !== ''),
    ...(isMounted(world, host) ? [cluster] : []),
    ...zfsMounts(world, host),
    ...disks,
  ];
  const binds = (world.os[host]?.binds ?? []).map((shown) => boundMount(world, host, shown, all));
  return [...all, ...binds];
}

/** The table entry of a bind mount, derived from the image or the mount that contains its source. */
function boundMount(
  world: World,
  host: string,
  { at: target, source }: BindMount,
  others: readonly Mount[],
): Mount {
  const image = mountedImage(world, host, source);
  if (image) return { source: image.device, target, type: 'ext4', options: 'rw,relatime' };
  const around = others
    .filter((mount) => mount.target === '/' || `${source}/`.startsWith(`${mount.target}/`))
    .toSorted((a, b) => b.target.length - a.target.length)[0];
  return { source, type: 'none', options: 'rw,relatime', ...around, target };
}

const WHEN_OFF = { setuid: 'nosuid', devices: 'nodev', exec: 'noexec', atime: 'noatime' };

/** Returns the mount table entries of the mounted ZFS datasets. */
function zfsMounts(world: World, host: string): Mount[] {
  return dataSetMounts(world, host).map(({ pool, dataset, mountpoint, isReadOnly }) => {
    const off = Object.entries(WHEN_OFF).filter(([name]) => propertyValue(pool, dataset, name) === 'off');
    const flags = [isReadOnly ? 'ro' : 'rw', ...off.map(([, flag]) => flag)];
    const options = `${flags}${flags.includes('noatime') ? '' : ',relatime'},xattr,noacl,casesensitive`;
    return { source: dataset, target: mountpoint, type: 'zfs', options };
  });
}
