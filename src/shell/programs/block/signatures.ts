/** Locates the signatures (magic bytes) by which libblkid identifies a device's content. Used by `wipefs`. */
import type { World } from '#simulator/cluster.ts';
import { SECTOR } from '#simulator/os/disks/block-devices.ts';
import { tableByteRanges } from '#simulator/os/disks/partition-tables.ts';
import { labelOn, labelRangesLeft } from '#simulator/zfs/pool/label-copies.ts';
import type { Label } from '#simulator/zfs/types.ts';
import { leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import type { BlockNode } from '../../block-devices/nodes.ts';

export interface DeviceSignature {
  /** The byte offset from the start of the device. */
  readonly offset: number;
  readonly type: string;
  readonly bytes: readonly number[];
  readonly uuid: string;
  readonly label: string;
}

const EFI_PART = [...'EFI PART'].map((char) => char.charCodeAt(0));
const MBR_SIGNATURE = { offset: 0x1fe, bytes: [0x55, 0xaa] } as const;
const EXT_SIGNATURE = { offset: 0x438, bytes: [0x53, 0xef] } as const;
/** The first word of an uberblock, on a little-endian machine. */
const UBERBLOCK_BYTES = [0x0c, 0xb1, 0xba, 0, 0, 0, 0, 0];
/** The offset and size of the uberblock ring within a ZFS label. */
const [RING_START, RING_BYTES] = [128 * 1024, 128 * 1024] as const;
/**
 * The log2 limits of an uberblock slot's size. A slot is one sector of the vdev, but at least 1 KiB and at most 8
 * KiB.
 */
const [MIN_SLOT_SHIFT, MAX_SLOT_SHIFT] = [10, 13] as const;

function tableSignatures({ disk, type }: BlockNode): readonly DeviceSignature[] {
  if (!disk?.table || type !== 'disk') return [];
  const { intact } = disk.table;
  const places = tableByteRanges(disk);
  const common = { uuid: '', label: '' };
  const gpt = { ...common, type: 'gpt', bytes: EFI_PART };
  return [
    ...(intact.includes('main') ? [{ ...gpt, offset: places.main.from }] : []),
    ...(intact.includes('backup') ? [{ ...gpt, offset: places.backup.to - SECTOR }] : []),
    ...(intact.includes('protective-mbr') ? [{ ...common, ...MBR_SIGNATURE, type: 'PMBR' }] : []),
  ];
}

/** Which slots of the ring have been written, the highest first. */
function usedSlots(world: World, host: string, label: Label): { slots: readonly number[]; bytes: number } {
  const pool = world.zfs[host]?.pools[label.poolGuid];
  const top =
    pool &&
    liveTopLevels(pool).find(({ vdev }) => leavesOf(vdev).some((leaf) => leaf.guid === label.vdevGuid));
  const shift = Math.min(MAX_SLOT_SHIFT, Math.max(MIN_SLOT_SHIFT, top?.ashift ?? MIN_SLOT_SHIFT));
  const count = RING_BYTES / 2 ** shift;
  const written = Math.min(count, pool?.txg ?? count);
  const latest = pool?.txg ?? 0;
  const slots = Array.from({ length: written }, (_, back) => (latest - back + count * latest) % count);
  return { slots: slots.sort((a, b) => b - a), bytes: 2 ** shift };
}

function uberblockSignatures(world: World, host: string, { device }: BlockNode): readonly DeviceSignature[] {
  const label = device && labelOn(world.zfs[host], device);
  if (!label) return [];
  const { slots, bytes } = usedSlots(world, host, label);
  return labelRangesLeft(label).flatMap(({ from }) =>
    slots.map((slot) => ({
      offset: from - label.startBytes + RING_START + slot * bytes,
      type: 'zfs_member',
      bytes: UBERBLOCK_BYTES,
      uuid: label.poolGuid,
      label: label.poolName,
    })),
  );
}

/** Offsets and magic strings of the formats that the installer creates. */
const INSTALLED: Readonly<Record<string, readonly (readonly [offset: number, text: string])[]>> = {
  LVM2_member: [[0x218, 'LVM2 001']],
  swap: [[0xff6, 'SWAPSPACE2']],
  vfat: [
    [0x52, 'FAT32   '],
    [0, '\xeb\x58\x90'],
    [0x1fe, '\x55\xaa'],
  ],
};

function installedSignatures({ contents }: BlockNode): readonly DeviceSignature[] {
  const { type = '', uuid = '', label = '' } = contents ?? {};
  return (INSTALLED[type] ?? []).map(([offset, text]) => ({
    offset,
    type,
    bytes: [...text].map((char) => char.charCodeAt(0)),
    uuid,
    label,
  }));
}

/** All signatures on a device, in the order in which libblkid finds them. */
export function signaturesOn(world: World, host: string, node: BlockNode): readonly DeviceSignature[] {
  const { contents } = node;
  const ext =
    contents?.type === 'ext4'
      ? [{ ...EXT_SIGNATURE, type: contents.type, uuid: contents.uuid, label: contents.label }]
      : [];
  return [
    ...uberblockSignatures(world, host, node),
    ...ext,
    ...installedSignatures(node),
    ...tableSignatures(node),
  ];
}
