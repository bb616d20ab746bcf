/** Identifies the content of a block device, as libblkid does by its signature. */
import type { World } from '#simulator/cluster.ts';
import { findDisk } from '#simulator/hardware/disks.ts';
import type { InstalledPart } from '#simulator/hardware/types.ts';
import type { BlockDevice } from '#simulator/os/disks/block-devices.ts';
import { fileSystemOn } from '#simulator/os/disks/disk-file-systems.ts';
import { groupAt } from '#simulator/os/disks/logical-volumes.ts';
import { labelOn } from '#simulator/zfs/pool/label-copies.ts';

export interface Contents {
  readonly type: 'zfs_member' | 'ceph_bluestore' | InstalledPart['type'];
  readonly version: string;
  readonly label: string;
  /** The UUID; empty if the format has none. */
  readonly uuid: string;
  /** The member's own UUID, where several devices form one pool. */
  readonly subUuid?: string;
  /** The block size; absent if libblkid reports none. */
  readonly blockBytes?: number;
}

/** Format version of pools with features. */
const SPA_VERSION = '5000';
const EXT4_BLOCK = 4096;
const ZFS_BLOCK = 4096;

/** libblkid's version and block size for each format that the installer creates. */
const INSTALLED: Readonly<Record<InstalledPart['type'], Pick<Contents, 'version' | 'blockBytes'>>> = {
  LVM2_member: { version: 'LVM2 001' },
  ext4: { version: '1.0', blockBytes: EXT4_BLOCK },
  swap: { version: '1' },
  vfat: { version: 'FAT32', blockBytes: 512 },
};

function installedOn(world: World, host: string, device: BlockDevice): Contents | undefined {
  const disk = findDisk(world, host, device.disk ?? '');
  if (device.kind === 'disk') return undefined;
  const found = disk?.installed?.find(({ startBytes }) => startBytes === device.startBytes);
  return found && { type: found.type, uuid: found.uuid, label: '', ...INSTALLED[found.type] };
}

/** Detects an LVM physical volume or an OSD's logical volume. */
function volumesOn(world: World, host: string, device: BlockDevice): Contents | undefined {
  const disk = findDisk(world, host, device.disk ?? '');
  if (disk?.isOsd && device.kind === 'volume')
    return { type: 'ceph_bluestore', version: '', label: '', uuid: '' };
  const group = groupAt(disk, device);
  return group && { type: 'LVM2_member', uuid: group.memberUuid, label: '', ...INSTALLED.LVM2_member };
}

/** Probes the device; undefined if no known signature is found. */
export function contentsOf(world: World, host: string, device: BlockDevice): Contents | undefined {
  const fileSystem = fileSystemOn(world, host, device);
  if (fileSystem) {
    const { type, uuid, label } = fileSystem;
    return { type, version: '1.0', label, uuid, blockBytes: EXT4_BLOCK };
  }
  const installed = installedOn(world, host, device) ?? volumesOn(world, host, device);
  if (installed) return installed;
  // The last labels of a boot disk's ZFS partition are at the end of the disk, but belong to the partition.
  if (device.kind === 'disk' && findDisk(world, host, device.disk ?? '')?.installed) return undefined;
  const label = labelOn(world.zfs[host], device);
  if (!label) return undefined;
  return {
    type: 'zfs_member',
    version: SPA_VERSION,
    label: label.poolName,
    uuid: label.poolGuid,
    subUuid: label.vdevGuid,
    blockBytes: ZFS_BLOCK,
  };
}
