/**
 * Injects the faults that occur in recordings of real ZFS into the simulated host (`lab`): pulled disks, power cuts,
 * I/O errors and corruption.
 */
import { plugDisk, pullDisk as pull, setDiskErrors, slowDisk } from '#simulator/hardware/disks.ts';
import { injectFault } from '#simulator/os/faults.ts';
import { damageLeaf } from '#simulator/zfs/blocks/damage.ts';
import { leafRange, stripeWidthOf } from '#simulator/zfs/blocks/readable.ts';
import type { BlockRun, Dva } from '#simulator/zfs/blocks/types.ts';
import { poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { changeLeaves, leavesOf, liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import type { Range } from '#simulator/zfs/vdev/types.ts';
import { HOST, type ZfsLab } from './lab.ts';

export interface IoFault {
  readonly disk: string;
  readonly requests: 'read' | 'write';
  /** The percentage of I/O requests that fail. */
  readonly percent: number;
}

export interface BlockDamage {
  readonly dataset: string;
  readonly file: string;
  readonly blocks: number;
  readonly disks: readonly string[];
  readonly isFirstCopyOnly: boolean;
}

export function pullDisk(lab: ZfsLab, disk: string): void {
  lab.act((ctx) => pull(ctx, HOST, disk));
}

/** Reinserts all pulled disks, with their old names and contents. */
export function plugDisks(lab: ZfsLab): void {
  const pulled = (lab.world.hardware.hosts[HOST]?.disks ?? []).filter((disk) => disk.isPulled);
  for (const { device } of pulled) lab.act((ctx) => plugDisk(ctx, HOST, device));
}

/** Cuts the power, reinserts pulled disks, powers on and waits until the host has booted. */
export function powerCycle(lab: ZfsLab): void {
  lab.act((ctx) => injectFault(ctx, { kind: 'power-off', host: HOST }));
  plugDisks(lab);
  lab.act((ctx) => injectFault(ctx, { kind: 'power-on', host: HOST }));
  lab.runUntil(() => lab.world.os[HOST]?.boot === 'up');
}

export function injectIoErrors(lab: ZfsLab, { disk, requests, percent }: IoFault): void {
  const shares = { readPercent: 0, writePercent: 0, [`${requests}Percent`]: percent };
  lab.act((ctx) => setDiskErrors(ctx, HOST, disk, shares));
}

export function injectIoDelay(lab: ZfsLab, disk: string, ms: number): void {
  lab.act((ctx) => slowDisk(ctx, HOST, disk, ms));
}

/** Clears the injected I/O errors and delays of every disk. */
export function clearIoFaults(lab: ZfsLab): void {
  for (const { device, readErrorPercent, writeErrorPercent, slowMs } of lab.world.hardware.hosts[HOST]
    ?.disks ?? []) {
    const isFailing = (readErrorPercent ?? 0) + (writeErrorPercent ?? 0) > 0;
    lab.act((ctx) => {
      if (isFailing) setDiskErrors(ctx, HOST, device, { readPercent: 0, writePercent: 0 });
      if ((slowMs ?? 0) > 0) slowDisk(ctx, HOST, device, 0);
    });
  }
}

/** Picks `count` block indexes, spread evenly over a file of `totalBlocks` blocks. */
function chosenBlocks(count: number, totalBlocks: number): number[] {
  return Array.from({ length: count }, (_, at) => Math.floor(((at + 0.5) * totalBlocks) / count));
}

function damageCopy(pool: Pool, dva: Dva, block: number, disks: readonly string[]): void {
  const top = liveTopLevels(pool).find(({ id }) => id === dva.vdev);
  if (top === undefined) return;
  const leafGuids = new Set(leavesOf(top.vdev).map(({ guid }) => guid));
  const range: Range = leafRange(stripeWidthOf(top.vdev), dva, { from: block, to: block + 1 });
  changeLeaves(pool, (leaf) => {
    const isNamed = disks.some((disk) => leaf.path === `/dev/${disk}1` || leaf.path === `/dev/${disk}`);
    return isNamed && leafGuids.has(leaf.guid) ? damageLeaf(leaf, [range]) : leaf;
  });
}

function blockRunContaining(runs: readonly BlockRun[], block: number): BlockRun | undefined {
  return runs.find(({ first, count }) => block >= first && block < first + count);
}

/** Corrupts blocks of a file on the given disks. Returns the file's total number of blocks. */
export function damageBlocks(lab: ZfsLab, damage: BlockDamage): number {
  const { dataset, file, blocks, disks, isFirstCopyOnly } = damage;
  const pool = poolByName(lab.world, HOST, poolNameOf(dataset));
  const runs = pool?.content.datasets[dataset]?.head.objects[file]?.runs;
  if (pool === undefined || runs === undefined) throw new Error(`there is no file ${file} in ${dataset}`);
  const totalBlocks = runs.reduce((sum, { count }) => sum + count, 0);
  lab.act(() => {
    for (const block of chosenBlocks(blocks, totalBlocks)) {
      const run = blockRunContaining(runs, block);
      for (const dva of run?.dvas.slice(0, isFirstCopyOnly ? 1 : undefined) ?? [])
        damageCopy(pool, dva, block - (run?.first ?? 0), disks);
    }
  });
  return totalBlocks;
}
