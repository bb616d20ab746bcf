/** A ZFS pool design as plain data: a rack of disks, and the vdevs built from them. */
import { zfsSandboxLimits } from '#simulator/scenarios/zfs-sandbox-name.ts';
import { OPENZFS_VERSIONS } from '#simulator/zfs/features.ts';
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import type { HasPurpose } from './purpose.ts';

/** The number of slots in the rack. */
export const maxRackSlots = zfsSandboxLimits.disks;
/** The allowed disk size, in bytes. */
export const diskSizeRange = {
  minimum: zfsSandboxLimits.minimum,
  maximum: zfsSandboxLimits.maximum,
} as const;
export const ashiftRange = { minimum: 9, maximum: 16 } as const;
export const compressionRatioRange = { minimum: 1, maximum: 100 } as const;

export const versions = OPENZFS_VERSIONS;

/** One vdev or, for the layout `disk`, a stripe of single disks. */
export interface DesignVdev extends HasPurpose {
  readonly layout: Layout;
  /** Rack slot indices. */
  readonly disks: readonly number[];
}

/** Selects the block size to draw and calculate with: a file's `recordsize` or a VM disk's `volblocksize`. */
export type BlockSizeKind = 'file' | 'volume';
export const blockSizeKinds = ['file', 'volume'] as const satisfies readonly BlockSizeKind[];

const powers = (from: number, to: number) =>
  Array.from({ length: to - from + 1 }, (_, at) => 2 ** (from + at));
/** Sizes in bytes: `recordsize` from 512 bytes to 16 MiB, `volblocksize` to 128 KiB. */
export const blockSizes: Readonly<Record<BlockSizeKind, readonly number[]>> = {
  file: powers(9, 24),
  volume: powers(9, 17),
};

export interface Design {
  readonly pool: string;
  /** Whether the pool is created with `-f`. */
  readonly isForced: boolean;
  readonly ashift: number;
  /** The size in bytes of the disk in each slot; 0 for an empty slot. */
  readonly rack: readonly number[];
  readonly vdevs: readonly DesignVdev[];
  readonly owner: BlockSizeKind;
  /** `recordsize` and `volblocksize` in bytes. Both are powers of two. */
  readonly recordBytes: number;
  readonly volumeBlockBytes: number;
  /** The data's compression ratio. */
  readonly ratio: number;
  readonly version: OpenZfsVersion;
  /** The design began as a real pool from which its node may boot. */
  readonly mayBoot?: boolean | undefined;
}

/** The disk sizes on offer, in bytes: the retail sizes of the disks in the recordings. */
export const diskCatalogue = {
  ssd960: 960_197_124_096,
  hdd4: 4_000_787_030_016,
  hdd8: 8_001_563_222_016,
} as const;
export type CatalogueDisk = keyof typeof diskCatalogue;
export const catalogueDisks = ['ssd960', 'hdd4', 'hdd8'] as const satisfies readonly CatalogueDisk[];

export function blockBytes({ owner, recordBytes, volumeBlockBytes }: Design): number {
  return owner === 'file' ? recordBytes : volumeBlockBytes;
}

/** Returns the design's top-level vdevs, with each disk of a stripe as a separate vdev. */
export function topLevelsOf({ vdevs }: Pick<Design, 'vdevs'>): readonly DesignVdev[] {
  return vdevs.flatMap((vdev) =>
    vdev.layout.type === 'disk' ? vdev.disks.map((disk) => ({ ...vdev, disks: [disk] })) : [vdev],
  );
}

/** Returns the slots of the disks that belong to no vdev. */
export function unassignedSlots({ rack, vdevs }: Pick<Design, 'rack' | 'vdevs'>): readonly number[] {
  const taken = new Set(vdevs.flatMap(({ disks }) => disks));
  return rack.flatMap((bytes, slot) => (bytes > 0 && !taken.has(slot) ? [slot] : []));
}

/** The vdev's keyword in `zpool create`, such as `mirror`; undefined for single disks. */
export function vdevKeyword({ layout, disks }: DesignVdev): string | undefined {
  if (layout.type === 'disk') return undefined;
  if (layout.type === 'mirror') return 'mirror';
  if (layout.type === 'raidz') return `raidz${layout.parity}`;
  return `draid${layout.parity}:${layout.data}d:${disks.length}c:${layout.spares}s`;
}
