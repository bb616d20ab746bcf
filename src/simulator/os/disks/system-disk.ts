/** The system disk of a host: its layout after installation, and which of its devices are in use. */
import { partitionName } from '../../hardware/disks.ts';
import type { Disk, Host, InstalledPart, Partition, SystemDisk, VolumeGroup } from '../../hardware/types.ts';
import type { PveRelease } from '../pve-releases.ts';
import { fatIdOf, guidOf, lvmIdOf } from '../stable-ids.ts';
import { type BlockDevice, SECTOR } from './block-devices.ts';
import { EXTENT_BYTES, FIRST_EXTENT_BYTES, mapperPath } from './logical-volumes.ts';
import { hasReadableTable, usableSectors, WHOLE_TABLE } from './partition-tables.ts';

const [MIB, GIB] = [2 ** 20, 2 ** 30] as const;

/** The installer's options: the sizes of swap and root, with no `data` volume for guests (`maxvz` 0). */
const SWAP_BYTES = 8 * GIB;
const ROOT_BYTES = 32 * GIB;

const MIB_SECTORS = MIB / SECTOR;
/** The sectors of a node's GRUB partition, from the end of the table to the first MiB boundary. */
const GRUB = { first: 34, last: MIB_SECTORS - 1 } as const;

function partition(
  host: string,
  number: number,
  type: string,
  { first, last }: { readonly first: number; readonly last: number },
): Partition {
  const guid = guidOf(`${host} partition ${number}`);
  return { number, firstSector: first, sectors: last - first + 1, type, name: '', guid };
}

function withPartitions(host: string, disk: Disk, partitions: readonly Partition[]): Disk {
  return {
    ...disk,
    table: { diskGuid: guidOf(`${host} disk`), partitions, intact: WHOLE_TABLE },
    partitions,
  };
}

function startOf({ firstSector }: Partition): number {
  return firstSector * SECTOR;
}

function fileSystem(host: string, type: 'ext4' | 'swap', startBytes: number): InstalledPart {
  return { type, startBytes, uuid: guidOf(`${host} ${type}`).toLowerCase() };
}

function volumeGroup(host: string, member: Partition): VolumeGroup {
  const first = startOf(member) + FIRST_EXTENT_BYTES;
  const volume = (name: string, startBytes: number, sizeBytes: number) => ({
    name,
    uuid: lvmIdOf(`${host} ${name}`),
    startBytes,
    sizeBytes,
  });
  return {
    name: 'pve',
    uuid: lvmIdOf(`${host} group`),
    partition: member.number,
    memberUuid: lvmIdOf(`${host} member`),
    extentBytes: EXTENT_BYTES,
    extents: Math.floor((member.sectors * SECTOR - FIRST_EXTENT_BYTES) / EXTENT_BYTES),
    volumes: [volume('swap', first, SWAP_BYTES), volume('root', first + SWAP_BYTES, ROOT_BYTES)],
  };
}

/** The first name that no other disk has: `nvme0n1`, `nvme1n1`. */
function freeName(taken: readonly Disk[]): string {
  let controller = 0;
  while (taken.some(({ device }) => device === `nvme${controller}n1`)) controller++;
  return `nvme${controller}n1`;
}

function installerPartitions(seed: string, disk: Disk, release: PveRelease, memberType: string) {
  const efiEnd = ((release === '7.3' ? 512 : 1024) + 1) * MIB_SECTORS;
  return [
    partition(seed, 1, 'EF02', GRUB),
    partition(seed, 2, 'EF00', { first: MIB_SECTORS, last: efiEnd - 1 }),
    partition(seed, 3, memberType, { first: efiEnd, last: usableSectors(disk).last }),
  ] as const;
}

/** A member of a ZFS boot mirror, partitioned by the installer and with a boot loader. */
export function bootMirrorDisk(host: string, disk: Disk, release: PveRelease): Disk {
  const seed = `${host} ${disk.device}`;
  const partitions = installerPartitions(seed, disk, release, 'BF01');
  return {
    ...withPartitions(seed, disk, partitions),
    installed: [{ type: 'vfat', startBytes: startOf(partitions[1]), uuid: fatIdOf(seed), loader: 'uefi' }],
  };
}

/** The system SSD of a node, as the Proxmox VE installer partitions it for ext4. */
function nodeDisk(host: string, others: readonly Disk[], release: PveRelease): SystemDisk {
  const disk: Disk = {
    device: freeName(others),
    byId: 'nvme-system',
    serial: `SYSTEM-${host}`,
    model: 'NVMe SSD 128 GB',
    sizeBytes: 128_035_676_160,
    sectorBytes: SECTOR,
  };
  const [grub, efi, member] = installerPartitions(host, disk, release, '8E00');
  const group = volumeGroup(host, member);
  const swapStart = startOf(member) + FIRST_EXTENT_BYTES;
  return {
    ...withPartitions(host, disk, [grub, efi, member]),
    group,
    root: mapperPath(group, 'root'),
    swap: mapperPath(group, 'swap'),
    installed: [
      { type: 'vfat', startBytes: startOf(efi), uuid: fatIdOf(`${host} efi`) },
      { type: 'LVM2_member', startBytes: startOf(member), uuid: group.memberUuid },
      fileSystem(host, 'swap', swapStart),
      fileSystem(host, 'ext4', swapStart + SWAP_BYTES),
    ],
  };
}

/** The only disk of a small Debian host: a GRUB partition followed by one root partition. */
function witnessDisk(host: string): SystemDisk {
  const disk: Disk = {
    device: 'sda',
    byId: 'ata-system',
    serial: `SYSTEM-${host}`,
    model: 'SATA SSD 64 GB',
    sizeBytes: 64_023_257_088,
    sectorBytes: SECTOR,
  };
  const grubEnd = 4 * MIB_SECTORS;
  const all = partition(host, 1, '8300', { first: grubEnd, last: usableSectors(disk).last });
  const grub = partition(host, 14, 'EF02', { first: MIB_SECTORS, last: grubEnd - 1 });
  return {
    ...withPartitions(host, disk, [all, grub]),
    root: '/dev/sda1',
    installed: [fileSystem(host, 'ext4', startOf(all))],
  };
}

/** Creates the system disk of a new host, in addition to its data disks. */
export function newSystemDisk(
  { name, role, disks }: Pick<Host, 'name' | 'role' | 'disks'>,
  release: PveRelease,
): SystemDisk {
  return role === 'pve' ? nodeDisk(name, disks, release) : witnessDisk(name);
}

/** Size of the device of the root file system. */
export function rootBytes({ group, root, device, partitions = [] }: SystemDisk): number {
  const volume = group?.volumes.find(({ name }) => mapperPath(group, name) === root);
  if (volume) return volume.sizeBytes;
  const found = partitions.find(({ number }) => root === `/dev/${partitionName(device, number)}`);
  return (found?.sectors ?? 0) * SECTOR;
}

/** Whether the running system uses this device: the system disk, root, swap or the LVM physical volume. */
export function isHeldBySystem(machine: Host | undefined, device: BlockDevice | undefined): boolean {
  const disk = machine?.systemDisk;
  if (!disk || device?.disk !== disk.device) return false;
  if (device.kind === 'disk' || device.path === disk.root || device.path === disk.swap) return true;
  const number = disk.group?.partition;
  return (
    disk.partitions?.some((each) => each.number === number && startOf(each) === device.startBytes) ?? false
  );
}

/** Whether the partition table, the root file system and any underlying LVM physical volume are intact. */
export function isBootable(disk: SystemDisk): boolean {
  const types = disk.installed.map(({ type }) => type);
  return hasReadableTable(disk) && types.includes('ext4') && (!disk.group || types.includes('LVM2_member'));
}
