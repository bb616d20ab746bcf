/** Determines which blocks of a run are damaged or lost. Block numbers are relative to the run. */

import { contains, intersectRanges, normaliseRanges, type Ranges } from '../space/ranges.ts';
import type { Pool } from '../types.ts';
import { findTopLevel } from '../vdev/tree.ts';
import type { LeafVdev, Range, Vdev } from '../vdev/types.ts';
import { type BlockRun, type Dva, physicalBirthTxg } from './types.ts';

/** Whether the leaf accepts I/O. */
export function isReadable({ state }: LeafVdev): boolean {
  return state === 'online' || state === 'degraded';
}

/**
 * Number of leaves that the vdev stripes over: with n leaves, vdev offset x maps to x / n on each. The exact column
 * positions of a small block do not affect whether it survives.
 */
export function stripeWidthOf(vdev: Vdev): number {
  if (vdev.type === 'raidz') return vdev.children.length;
  if (vdev.type === 'draid') return vdev.children.length - vdev.spares;
  return 1;
}

/** The byte range that blocks [from, to) of a run occupy on a leaf. Ranges of different blocks never overlap. */
export function leafRange(stripeWidth: number, { offset, allocatedBytes }: Dva, blocks: Range): Range {
  return {
    from: Math.floor((offset + blocks.from * allocatedBytes) / stripeWidth),
    to: Math.floor((offset + blocks.to * allocatedBytes) / stripeWidth),
  };
}

/** Blocks that overlap a damaged range of the leaf. */
export function damagedBlocks(
  leaf: Pick<LeafVdev, 'damaged'>,
  stripeWidth: number,
  { count }: Pick<BlockRun, 'count'>,
  dva: Dva,
): Ranges {
  const { offset, allocatedBytes } = dva;
  const own = leafRange(stripeWidth, dva, { from: 0, to: count });
  const hit = intersectRanges(leaf.damaged, [own]).map(({ from, to }) => ({
    from: Math.max(0, Math.ceil(((from + 1) * stripeWidth - offset) / allocatedBytes) - 1),
    to: Math.min(count, Math.ceil((to * stripeWidth - offset) / allocatedBytes)),
  }));
  return normaliseRanges(hit);
}

function whole({ count }: BlockRun): Ranges {
  return [{ from: 0, to: count }];
}

function missingOn(leaf: LeafVdev, stripeWidth: number, run: BlockRun, dva: Dva): Ranges {
  if (!isReadable(leaf) || contains(leaf.missingTxgs, physicalBirthTxg(run))) return whole(run);
  return leaf.damaged.length === 0 ? [] : damagedBlocks(leaf, stripeWidth, run, dva);
}

/** Blocks that more than `most` of these sets contain. */
function inMoreThan(sets: readonly Ranges[], most: number): Ranges {
  const edges = sets
    .flatMap((ranges) => ranges.flatMap(({ from, to }) => [[from, 1] as const, [to, -1] as const]))
    .sort((a, b) => a[0] - b[0]);
  const found: Range[] = [];
  let depth = 0;
  for (const [index, [at, change]] of edges.entries()) {
    depth += change;
    const next = edges[index + 1]?.[0] ?? at;
    if (depth > most && next > at) found.push({ from: at, to: next });
  }
  return normaliseRanges(found);
}

/** Blocks that this vdev cannot read despite its redundancy. */
function unreadableBlocks(vdev: Vdev, stripeWidth: number, run: BlockRun, dva: Dva): Ranges {
  if (vdev.type === 'leaf') return missingOn(vdev, stripeWidth, run, dva);
  const below = vdev.children.map((child) => unreadableBlocks(child, stripeWidth, run, dva));
  const tolerated = vdev.type === 'raidz' || vdev.type === 'draid' ? vdev.parity : below.length - 1;
  return inMoreThan(below, tolerated);
}

/** The blocks of a run that cannot be recovered from any copy, mirror or parity. */
export function lostBlocks(pool: Pool, run: BlockRun): Ranges {
  if (run.dvas.length === 0) return [];
  return run.dvas.reduce<Ranges>((lost, dva) => {
    if (lost.length === 0) return lost;
    const top = findTopLevel(pool, dva.vdev);
    return top ? intersectRanges(lost, unreadableBlocks(top.vdev, stripeWidthOf(top.vdev), run, dva)) : lost;
  }, whole(run));
}
