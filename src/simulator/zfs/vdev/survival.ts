/**
 * Computes the exact probability that a pool survives simultaneous disk failures, by counting combinations. A pool is
 * lost when one top-level vdev loses more disks than it tolerates.
 */
import type { Layout } from './layout.ts';

/** The fault tolerance of one top-level vdev. */
export interface Tolerance {
  readonly disks: number;
  /** The number of disks that the vdev can lose, in any combination. */
  readonly tolerated: number;
}

export interface Survival {
  /** Failures that the pool survives wherever they happen. */
  readonly guaranteed: number;
  /** Failures that the pool survives if they are spread over its vdevs in the most favourable way. */
  readonly best: number;
}

/** Ways in which `failures` disks can fail, and how many of them the pool survives. */
export interface SurvivalChance {
  readonly failures: number;
  readonly survived: bigint;
  readonly ways: bigint;
  readonly probability: number;
}

/** How many disks a top-level vdev can lose. Distributed spares of dRAID help only once they have been filled. */
export function toleratedFailures(layout: Layout, disks: number): number {
  if (layout.type === 'disk') return 0;
  return layout.type === 'mirror' ? disks - 1 : layout.parity;
}

/** Failures survived in the worst and best case; both 0 for a pool without vdevs. */
export function survivalOf(vdevs: readonly Tolerance[]): Survival {
  if (vdevs.length === 0) return { guaranteed: 0, best: 0 };
  return {
    guaranteed: Math.min(...vdevs.map(({ tolerated }) => tolerated)),
    best: vdevs.reduce((sum, { tolerated }) => sum + tolerated, 0),
  };
}

/** Ways to choose 0, 1, … `most` out of `count`. */
function choices(count: number, most: number): bigint[] {
  const ways = [1n];
  for (let k = 1; k <= most; k++) {
    const before = ways[k - 1] ?? 0n;
    ways.push((before * BigInt(count - k + 1)) / BigInt(k));
  }
  return ways;
}

/** Coefficients of the product of two polynomials: ways to spread failures over two groups of disks. */
function product(a: readonly bigint[], b: readonly bigint[]): bigint[] {
  const sum = Array.from({ length: a.length + b.length - 1 }, () => 0n);
  for (const [i, x] of a.entries()) {
    for (const [j, y] of b.entries()) sum[i + j] = (sum[i + j] ?? 0n) + x * y;
  }
  return sum;
}

/**
 * Returns the survival probability for each number of failed disks, from 1 to one more than the best case (at most
 * all disks).
 */
export function survivalChances(vdevs: readonly Tolerance[]): readonly SurvivalChance[] {
  const disks = vdevs.reduce((sum, vdev) => sum + vdev.disks, 0);
  const most = Math.min(disks, survivalOf(vdevs).best + 1);
  const survived = vdevs
    .map((vdev) => choices(vdev.disks, vdev.tolerated))
    .reduce((all, one) => product(all, one), [1n]);
  return choices(disks, most)
    .map((ways, failures) => chance(failures, survived[failures] ?? 0n, ways))
    .slice(1);
}

function chance(failures: number, survived: bigint, ways: bigint): SurvivalChance {
  return { failures, survived, ways, probability: Number(survived) / Number(ways) };
}
