/** The goal of a level in the pool expansion game. Any layout that meets every requirement solves the level. */

import { isData } from '../pool-setup/purpose.ts';
import { usableBytes } from './capacity.ts';
import { poolSurvival } from './failure.ts';
import type { Pool } from './pool.ts';

export interface Goal {
  /** The minimum usable capacity. */
  readonly usableBytes: number;
  /** How many disks may fail at once, whichever they are. */
  readonly failures: 1 | 2;
  /** The minimum number of data vdevs. */
  readonly vdevs?: number;
  /** All disks of this size must be out of the pool. */
  readonly freedBytes?: number;
}

export interface Requirement {
  readonly kind: keyof Goal;
  readonly value: number;
  readonly isMet: boolean;
}

export function requirementsOf(goal: Goal, { vdevs }: Pool): Requirement[] {
  const checks: Readonly<Record<keyof Goal, (value: number) => boolean>> = {
    usableBytes: (bytes) => usableBytes(vdevs) >= bytes,
    vdevs: (count) => vdevs.filter(isData).length >= count,
    freedBytes: (bytes) => vdevs.every(({ disks }) => disks.every(({ sizeBytes }) => sizeBytes !== bytes)),
    failures: (count) => poolSurvival(vdevs).guaranteed >= count,
  };
  return (['usableBytes', 'vdevs', 'freedBytes', 'failures'] as const).flatMap((kind) => {
    const value = goal[kind];
    return value === undefined ? [] : [{ kind, value, isMet: checks[kind](value) }];
  });
}

export function meetsGoal(goal: Goal, pool: Pool): boolean {
  return requirementsOf(goal, pool).every(({ isMet }) => isMet);
}
