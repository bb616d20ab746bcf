/** Types and checks for passing a pool from one pool tool to another. */

import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import { sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import type { Source } from './pool-facts.ts';
import { isData } from './purpose.ts';
import type { PoolSetup } from './setup.ts';

export interface SharedPool extends PoolSetup {
  readonly version: OpenZfsVersion;
  /** The source pool has several sector sizes, and `ashift` is that of its first vdev. */
  readonly isPartial?: boolean;
  /** The source pool has a widened RAIDZ, which holds less than one created at that width. */
  readonly isWidened?: boolean;
  /** Set if the pool was pasted: the source of `used`. */
  readonly usage?: Source;
  /** The source is a pasted pool whose text lacks the size of a disk. */
  readonly hasAssumedSizes?: boolean;
  /** The source is a real pool from which its node may boot. */
  readonly mayBoot?: boolean;
}

export type SetupProblem = 'empty' | 'too-large' | 'impossible';

export interface PoolAdapter<Settings extends object> {
  readonly maxDisks: number;
  readonly fromPool: (pool: SharedPool) => Settings | SetupProblem;
  /**
   * Converts the tool's settings to a shared pool. Values that the tool has no setting for come from `received`, the
   * pool that it was given.
   */
  readonly toPool: (settings: Settings, received?: SharedPool) => SharedPool;
}

/**
 * Reports a pool that has no data vdev, too many disks for the tool, or a vdev with an invalid number of disks
 * (`impossible`).
 */
export function sizeProblem({ vdevs }: PoolSetup, maxDisks: number): SetupProblem | undefined {
  if (!vdevs.some(isData)) return 'empty';
  if (vdevs.flatMap(({ disks }) => disks).length > maxDisks) return 'too-large';
  return vdevs.some(({ layout, disks }) => sizeRefusal(layout, disks.length)) ? 'impossible' : undefined;
}
