/** A host's block device tree: disks with their partitions and LVM volumes, and ZFS volumes. */
import type { World } from '#simulator/cluster.ts';
import { disksOf } from '#simulator/hardware/disks.ts';
import type { Disk, Partition } from '#simulator/hardware/types.ts';
import {
  type BlockDevice,
  blockDevice,
  type DeviceNode,
  deviceNodesOf,
} from '#simulator/os/disks/block-devices.ts';
import { mountSpace, mountsOfDevice } from '#simulator/os/disks/disk-file-systems.ts';
import { groupOn } from '#simulator/os/disks/logical-volumes.ts';
import { rootSpace } from '#simulator/os/files/local-space.ts';
import { volumeNodes } from '#simulator/zfs/dataset/volume-device.ts';
import { type Contents, contentsOf } from './contents.ts';
import { type DeviceNumbers, diskNumbers, MAPPER_MAJOR, VOLUME_MAJOR } from './numbers.ts';

export interface BlockNode {
  /** The device name, e.g. `sda1` or `pve-root`. */
  readonly name: string;
  /** The path of the device node, e.g. `/dev/sda1` or `/dev/dm-1`. */
  readonly path: string;
  /** The path that programs display: `/dev/sda1`, `/dev/mapper/pve-root`. */
  readonly shownPath: string;
  readonly type: 'disk' | 'part' | 'lvm';
  readonly major: number;
  readonly minor: number;
  readonly sizeBytes: number;
  readonly startBytes: number;
  readonly logicalSectorBytes: number;
  readonly physicalSectorBytes: number;
  readonly isRotational: boolean;
  readonly links: readonly string[];
  readonly mountPoints: readonly string[];
  /** The space usage, if the device holds a mounted file system. */
  readonly space?: ReturnType<typeof mountSpace>;
  readonly contents?: Contents;
  /** The underlying block device; absent for ZFS volumes. */
  readonly device?: BlockDevice;
  /** The physical disk; set for a disk and its partitions. */
  readonly disk?: Disk;
  readonly partition?: Partition;
  readonly parent?: string;
  readonly children: readonly BlockNode[];
}

const TYPES = { disk: 'disk', partition: 'part', volume: 'lvm' } as const;

/** A device's mount points and space usage. */
function useOf(world: World, host: string, device: BlockDevice): Pick<BlockNode, 'mountPoints' | 'space'> {
  const system = world.hardware.hosts[host]?.systemDisk;
  if (device.path === system?.root) return { mountPoints: ['/'], space: rootSpace(world, host) };
  if (device.path === system?.swap) return { mountPoints: ['[SWAP]'] };
  const mounts = mountsOfDevice(world, host, device).filter(({ source }) => source === device.path);
  const [mount] = mounts;
  return {
    mountPoints: mounts.map(({ target }) => target),
    ...(mount ? { space: mountSpace(world, host, mount) } : {}),
  };
}

function deviceBlockNode(
  world: World,
  host: string,
  { device, path = device.path, links, partition }: DeviceNode,
  numbers: DeviceNumbers,
): BlockNode {
  const contents = contentsOf(world, host, device);
  const { sizeBytes, startBytes, logicalSectorBytes, physicalSectorBytes, isRotational } = device;
  return {
    name: device.path.replace(/^\/dev\/(?:mapper\/)?/, ''),
    path,
    shownPath: device.path,
    type: device.kind === 'file' ? 'disk' : TYPES[device.kind],
    ...numbers,
    // A logical volume has no single start offset, because it may be fragmented.
    startBytes: device.kind === 'volume' ? 0 : startBytes,
    sizeBytes,
    logicalSectorBytes,
    physicalSectorBytes,
    isRotational,
    links,
    ...useOf(world, host, device),
    ...(contents ? { contents } : {}),
    device,
    ...(partition ? { partition } : {}),
    children: [],
  };
}

/** A disk with its partitions. LVM volumes are children of their physical volume. */
function diskNode(
  world: World,
  host: string,
  disk: Disk,
  numbers: ReadonlyMap<string, DeviceNumbers>,
): BlockNode | undefined {
  const nodes = deviceNodesOf(disk).map((node) => {
    const own = numbers.get(node.device.path) ?? { major: MAPPER_MAJOR, minor: 0 };
    const path = node.device.kind === 'volume' ? { path: `/dev/dm-${own.minor}` } : {};
    return deviceBlockNode(world, host, { ...node, ...path }, own);
  });
  const whole = nodes.find(({ type }) => type === 'disk');
  const volumes = nodes.filter(({ type }) => type === 'lvm');
  const member = groupOn(disk)?.partition;
  const below = (parent: string, partition?: number) =>
    partition === member ? volumes.map((volume) => ({ ...volume, parent })) : [];
  const parts = nodes
    .filter(({ type }) => type === 'part')
    .map((part) => {
      const children = below(part.name, part.partition?.number);
      return { ...part, disk, parent: disk.device, children };
    });
  return whole && { ...whole, disk, children: [...parts, ...below(disk.device)] };
}

function volumeBlockNodes(world: World, host: string): readonly BlockNode[] {
  return volumeNodes(world, host).map(({ name, minor, sizeBytes, volume }) => ({
    name: `zd${minor}`,
    path: `/dev/zd${minor}`,
    shownPath: `/dev/zd${minor}`,
    type: 'disk',
    major: VOLUME_MAJOR,
    minor,
    sizeBytes,
    startBytes: 0,
    logicalSectorBytes: 512,
    physicalSectorBytes: volume.blockBytes,
    isRotational: false,
    links: [`/dev/zvol/${name}`],
    mountPoints: [],
    children: [],
  }));
}

/** All disks and ZFS volumes with their children, sorted by device number. */
export function blockNodes(world: World, host: string): readonly BlockNode[] {
  const disks = disksOf(world, host);
  const numbers = diskNumbers(disks, world.hardware.hosts[host]?.systemDisk);
  return [
    ...disks.flatMap((disk) => diskNode(world, host, disk, numbers) ?? []),
    ...volumeBlockNodes(world, host),
  ].sort((a, b) => a.major - b.major || a.minor - b.minor);
}

/** Flattens the nodes depth-first. */
export function flattenBlockNodes(nodes: readonly BlockNode[]): readonly BlockNode[] {
  return nodes.flatMap((node) => [node, ...flattenBlockNodes(node.children)]);
}

/** Finds a block device by its path or by a symlink to it. */
export function blockNode(world: World, host: string, path: string): BlockNode | undefined {
  return flattenBlockNodes(blockNodes(world, host)).find(
    (node) => node.path === path || node.links.includes(path),
  );
}

/** A regular file as a device, which programs show as `typed`. */
export function fileNode(world: World, host: string, path: string, typed: string): BlockNode | undefined {
  const device = blockDevice(world, host, path);
  if (device?.kind !== 'file') return undefined;
  const node = deviceBlockNode(world, host, { device, links: [] }, { major: 0, minor: 0 });
  return { ...node, name: typed.replace(/^.*\//, ''), shownPath: typed };
}
