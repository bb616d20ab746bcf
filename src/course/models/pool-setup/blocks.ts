/** Sample blocks that represent a pool's data, and the placement of their sectors on the disks. */

import { smallestDiskBytes } from '#simulator/zfs/planner/state.ts';
import type { PlanDisk, PlanVdev } from '#simulator/zfs/planner/task.ts';
import type { BlockAllocation, Layout } from '#simulator/zfs/vdev/layout.ts';
import { type RaidzBlock, raidzAllocation } from '#simulator/zfs/vdev/raidz.ts';

type Vdev = Pick<PlanVdev, 'layout' | 'disks'>;

export interface Block {
  readonly name: string;
  /** The number of data sectors. It is fixed when the block is written; widening a RAIDZ does not change it. */
  readonly dataSectors: number;
  /** The empty sectors that RAIDZ adds to a small block. */
  readonly paddingSectors?: number;
}

export interface Sector {
  /** `A2` is the second data sector of block A, and `P A` its parity. The copies in a mirror share their label. */
  readonly label: string;
  readonly block: Block;
  readonly isParity: boolean;
  readonly isPadding?: boolean;
}

export interface FilledDisk extends PlanDisk {
  /** The disk's sectors, from the bottom of the drawing upwards. */
  readonly sectors: readonly Sector[];
  /** The part of the disk that its vdev uses, which is limited by the vdev's smallest disk. */
  readonly usableBytes: number;
}

/** How many sectors the largest disk of a drawing holds. */
export interface Scale {
  readonly largestBytes: number;
  readonly rows: number;
}

/** The size of the pool's blocks after compression, and of its sectors. */
export type BlockSize = Pick<RaidzBlock, 'blockBytes' | 'sectorBytes'>;

const PARITY_LETTERS = 'PQR';
const BLOCK_LETTERS = 'ABCDEFGHJKLMNSTUVWXYZ';

export function blockName(index: number): string {
  const { length } = BLOCK_LETTERS;
  const prefix = index < length ? '' : blockName(Math.floor(index / length) - 1);
  return prefix + BLOCK_LETTERS.charAt(index % length);
}

export function rowsOf(bytes: number, { largestBytes, rows }: Scale): number {
  return Math.max(1, Math.round((rows * bytes) / largestBytes));
}

const parityOf = (layout: Layout): number => ('parity' in layout ? layout.parity : 0);

/** The data sectors of a block that is written to this vdev now. */
export function dataSectorsOf({ layout, disks }: Vdev): number {
  if (layout.type === 'draid') return layout.data;
  return layout.type === 'raidz' ? Math.max(1, disks.length - layout.parity) : 1;
}

/** The sectors of a block that fits into one row of a RAIDZ. Undefined for any other, which is drawn as one full row. */
function smallBlockOf({ layout, disks }: Vdev, size: BlockSize | undefined): BlockAllocation | undefined {
  if (!size || layout.type !== 'raidz' || disks.length <= layout.parity) return undefined;
  const allocation = raidzAllocation({ ...size, disks: disks.length, parity: layout.parity });
  return allocation.parity === layout.parity ? allocation : undefined;
}

/** The blocks of each vdev when all are filled to the same share. */
export function sampleBlocks(
  vdevs: readonly Vdev[],
  share: number,
  scale: Scale,
  size?: BlockSize,
): Block[][] {
  let count = 0;
  return vdevs.map((vdev) => {
    const small = smallBlockOf(vdev, size);
    const blocksPerRow = small ? vdev.disks.length / small.allocated : 1;
    const rows = share > 0 ? Math.max(1, Math.round(share * rowsOf(smallestDiskBytes(vdev), scale))) : 0;
    const length = rows > 0 ? Math.max(1, Math.floor(rows * blocksPerRow)) : 0;
    const sectors = small
      ? { dataSectors: small.data, paddingSectors: small.padding }
      : { dataSectors: dataSectorsOf(vdev) };
    return Array.from({ length }, () => ({ name: blockName(count++), ...sectors }));
  });
}

/**
 * Returns a block's parity and data sectors, rotated to spread parity over all disks. In a real pool, varying block
 * sizes have that effect.
 */
function stripeOf(block: Block, parity: number, rotation: number): Sector[] {
  const { name, dataSectors, paddingSectors = 0 } = block;
  const data = Array.from({ length: dataSectors }, (_, at) => `${name}${at + 1}`);
  const sectors = [
    ...[...PARITY_LETTERS.slice(0, parity)].map((letter) => ({
      label: `${letter} ${name}`,
      block,
      isParity: true,
    })),
    ...data.map((label) => ({ label, block, isParity: false })),
  ];
  const start = rotation % sectors.length;
  const padding = Array.from({ length: paddingSectors }, () => ({
    label: '',
    block,
    isParity: false,
    isPadding: true,
  }));
  return [...sectors.slice(start), ...sectors.slice(0, start), ...padding];
}

/**
 * Places the blocks' sectors on a vdev's disks. A mirror has every block on every disk. RAIDZ fills the disks row by
 * row, so the sectors reflow when it widens.
 */
export function fillDisks(vdev: Vdev, blocks: readonly Block[]): FilledDisk[] {
  const parity = parityOf(vdev.layout);
  const sectors = blocks.flatMap((block, at) =>
    parity > 0 ? stripeOf(block, parity, at) : [{ label: block.name, block, isParity: false }],
  );
  return vdev.disks.map((disk, column) => ({
    ...disk,
    usableBytes: vdev.layout.type === 'disk' ? disk.sizeBytes : smallestDiskBytes(vdev),
    sectors: parity > 0 ? sectors.filter((_, at) => at % vdev.disks.length === column) : sectors,
  }));
}

/** The names of the blocks that have too few sectors left to be reconstructed. */
export function lostBlocks(disks: readonly FilledDisk[], failed: readonly string[]): string[] {
  const blocks = new Set(disks.flatMap(({ sectors }) => sectors.map(({ block }) => block)));
  const readable = disks.flatMap(({ name, sectors }) => (failed.includes(name) ? [] : sectors));
  return [...blocks]
    .filter(
      (block) =>
        readable.filter((sector) => sector.block === block && !sector.isPadding).length < block.dataSectors,
    )
    .map(({ name }) => name);
}
