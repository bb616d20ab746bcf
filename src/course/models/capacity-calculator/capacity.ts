/**
 * Computes a pool's capacity step by step, from raw disks to the space usable by datasets, with the simulator's own
 * rules.
 */

import { compressedBytes } from '#simulator/zfs/blocks/compression.ts';
import {
  allocatedBytes,
  blockAllocation,
  deflatedBytes,
  deflateRatio,
} from '#simulator/zfs/space/allocation.ts';
import { type Metaslabs, metaslabsOf, topLevelBytes } from '#simulator/zfs/space/metaslabs.ts';
import { type PoolSpace, spaceOfVdevs } from '#simulator/zfs/space/pool-space.ts';
import { leafBytes, wholeDiskBytes } from '#simulator/zfs/vdev/device.ts';
import type { BlockAllocation, TopLevelVdev } from '#simulator/zfs/vdev/layout.ts';
import { blockBytes, type Design, type DesignVdev, topLevelsOf } from '../pool-setup/design.ts';
import { isData } from '../pool-setup/purpose.ts';

/** A top-level vdev with its size at each step. */
export interface MeasuredVdev extends TopLevelVdev {
  /** The total nominal size of its disks, and of the partitions that ZFS uses on them. */
  readonly diskBytes: number;
  readonly partitionBytes: number;
  /** The size of one partition without labels and boot area. */
  readonly leafBytes: number;
  readonly topLevelBytes: number;
  readonly metaslabs: Metaslabs;
  /** The ratio of usable to raw space that ZFS assumes for the vdev, in 512ths. */
  readonly deflateRatio: number;
}

/** The space that one block of the design uses in a vdev. */
export interface BlockFacts {
  readonly vdev: TopLevelVdev;
  readonly logicalBytes: number;
  /** The block's size after compression. */
  readonly physicalBytes: number;
  readonly allocation: BlockAllocation;
  readonly allocatedBytes: number;
  /** The space charged to the dataset for the block. */
  readonly chargedBytes: number;
}

export interface Capacity {
  /** The data vdevs. */
  readonly vdevs: readonly MeasuredVdev[];
  readonly space: PoolSpace;
  /**
   * The amount of data that fits with the design's block size and compression ratio, measured before compression and
   * ignoring metadata.
   */
  readonly dataBytes: number;
  /** The space used by one block, for each distinct vdev layout and width. */
  readonly blocks: readonly BlockFacts[];
}

const sum = (values: readonly number[]) => values.reduce((all, value) => all + value, 0);

function measureVdevs(design: Design, isWanted: (vdev: DesignVdev) => boolean): readonly MeasuredVdev[] {
  return topLevelsOf(design)
    .filter(isWanted)
    .map(({ layout, disks }) => {
      const sizes = disks.map((place) => design.rack[place] ?? 0);
      const partitions = sizes.map(wholeDiskBytes);
      const memberBytes = Math.min(...partitions);
      const vdev = { layout, disks: disks.length, sectorBytes: 2 ** design.ashift, memberBytes };
      return {
        ...vdev,
        diskBytes: sum(sizes),
        partitionBytes: sum(partitions),
        leafBytes: leafBytes(memberBytes),
        topLevelBytes: topLevelBytes(vdev),
        metaslabs: metaslabsOf(vdev),
        deflateRatio: deflateRatio(vdev),
      };
    });
}

/** Computes the space that one block uses in a vdev of this geometry. */
function blockFacts(vdev: TopLevelVdev, logicalBytes: number, ratio: number): BlockFacts {
  const physicalBytes = compressedBytes(logicalBytes, ratio, vdev.sectorBytes);
  const raw = allocatedBytes(vdev, physicalBytes);
  return {
    vdev,
    logicalBytes,
    physicalBytes,
    allocation: blockAllocation(vdev, physicalBytes),
    allocatedBytes: raw,
    chargedBytes: deflatedBytes(vdev, raw),
  };
}

function shapeOf({ layout, disks }: TopLevelVdev): string {
  return JSON.stringify([layout, disks]);
}

/** Computes all capacity figures. The design must have at least one data vdev, and all must be valid. */
export function capacityOf(design: Design): Capacity {
  const vdevs = measureVdevs(design, isData);
  const special = measureVdevs(design, ({ purpose }) => purpose === 'special');
  const space = spaceOfVdevs(
    [...vdevs, ...special].map((created) => ({
      created,
      metaslabs: created.metaslabs,
      holds: special.includes(created) ? 'metadata' : 'data',
    })),
  );
  const facts = vdevs.map((vdev) => blockFacts(vdev, blockBytes(design), design.ratio));
  const shares = vdevs.map((vdev) => deflatedBytes(vdev, vdev.metaslabs.totalBytes));
  const perByte = facts.map(({ logicalBytes, chargedBytes }) => logicalBytes / chargedBytes);
  const whole = sum(shares);
  const fitting = sum(shares.map((share, at) => share * (perByte[at] ?? 0)));
  const shapes = vdevs.map(shapeOf);
  return {
    vdevs,
    space,
    dataBytes: whole === 0 ? 0 : (space.usableBytes * fitting) / whole,
    blocks: facts.filter((_, at) => shapes.indexOf(shapes[at] ?? '') === at),
  };
}

/** How much data fits. Where that differs from `zfs list` only by the rounding of the deflate ratio, ZFS's figure is used. */
export function effectiveBytes({ vdevs, space, dataBytes }: Capacity): number {
  const rounding = space.usableBytes / Math.min(...vdevs.map((vdev) => vdev.deflateRatio));
  return Math.abs(dataBytes - space.usableBytes) <= rounding ? space.usableBytes : dataBytes;
}
