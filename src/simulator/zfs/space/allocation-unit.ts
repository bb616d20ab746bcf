/** A pool's allocation granularity, to which compressed block sizes are rounded up. */

import type { Pool } from '../types.ts';
import type { Geometry } from '../vdev/layout.ts';
import { createdGeometry, liveTopLevels } from '../vdev/tree.ts';
import { roundUp } from './rounding.ts';

/**
 * The granularity of allocations in bytes. `least` is the minimum size, and larger sizes are multiples of `step`
 * (`spa_min_alloc`, `spa_gcd_alloc`).
 */
export interface AllocationUnit {
  readonly least: number;
  readonly step: number;
}

function minAllocation({ layout, sectorBytes }: Geometry): number {
  return layout.type === 'draid' ? layout.data * sectorBytes : sectorBytes;
}

function greatestDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestDivisor(b, a % b);
}

/** The common allocation unit of vdevs with these geometries. */
export function allocationUnitOf(shapes: readonly Geometry[]): AllocationUnit {
  const least = shapes.map(minAllocation);
  const [first = 512] = least;
  return { least: Math.min(first, ...least), step: least.reduce(greatestDivisor, first) };
}

/** The allocation unit of a pool's data vdevs. */
export function poolAllocationUnit(pool: Pick<Pool, 'topLevels'>): AllocationUnit {
  return allocationUnitOf(liveTopLevels(pool, 'normal').map(createdGeometry));
}

/** Rounds a compressed size up to the allocation unit (`zio_roundup_alloc_size()`). */
export function roundUpToUnit(bytes: number, { least, step }: AllocationUnit): number {
  return bytes > least ? roundUp(bytes, step) : least;
}
