/** Input and result types of the pool planner. */

import type { MoveRefusal } from '../next-moves.ts';
import type { OpenZfsVersion } from '../types.ts';
import type { Layout, TopLevelVdev } from '../vdev/layout.ts';
import type { ReplicationRefusal } from '../vdev/replication-level.ts';

export interface PlanDisk {
  /** The name used in commands: `sda` or a by-id name. */
  readonly name: string;
  readonly sizeBytes: number;
}

/** What a vdev is for. A cache device or a spare is always a single disk. */
export type VdevPurpose = 'data' | 'special' | 'log' | 'cache' | 'spare';

/** A top-level vdev with its disks. */
export interface PlanVdev {
  /** The default is `data`. */
  readonly purpose?: VdevPurpose | undefined;
  /** The number in the vdev's name, such as 0 in `mirror-0`. */
  readonly id: number;
  readonly layout: Layout;
  readonly ashift: number;
  readonly disks: readonly PlanDisk[];
  /** Set while the vdev uses only this much of each disk, because `zpool online -e` has not run yet. */
  readonly claimedBytes?: number | undefined;
}

export interface SizedVdev extends PlanVdev {
  /** The geometry at creation, which fixes the metaslab size and the parity share that `zfs list` assumes. */
  readonly created: TopLevelVdev;
}

/** A vdev of the target layout. Larger disks will do if these sizes are not available. */
export interface WantedVdev {
  /** The default is `data`. */
  readonly purpose?: VdevPurpose | undefined;
  readonly layout: Layout;
  readonly sizes: readonly number[];
}

/** A planning problem: convert the vdevs in `start` to the `wanted` layout. */
export interface PlanTask {
  readonly pool: string;
  readonly version: OpenZfsVersion;
  readonly start: readonly PlanVdev[];
  /** Disks that are not in the pool. */
  readonly free: readonly PlanDisk[];
  readonly wanted: readonly WantedVdev[];
  /** The bytes in use, as `zfs list` counts them. They must still fit after a vdev is removed. */
  readonly usedBytes: number;
  /** The number of the next vdev. It is not the highest in `start` plus one if the newest vdev has been removed. */
  readonly nextId?: number;
  /** Rules out plans that remove a data or special vdev. */
  readonly keepsVdevs?: boolean;
}

/** The kind of command. `expand` attaches a disk to a raidz vdev, `enable` allows that, and `grow` is `zpool online -e`. */
export type StepKind = 'attach' | 'enable' | 'expand' | 'detach' | 'add' | 'replace' | 'remove' | 'grow';

export interface PlanStep {
  readonly kind: StepKind;
  readonly purpose: VdevPurpose;
  readonly command: string;
  /** Can a later command undo it? */
  readonly isReversible: boolean;
  /** Does it leave a data or special vdev without redundancy? */
  readonly isUnprotected: boolean;
  /** The checks that the command overrides with `-f`. */
  readonly forced: readonly ReplicationRefusal[];
}

/** A reason why the target layout cannot be reached. */
export type Obstacle =
  /** The change needs at least this version of OpenZFS. */
  | { readonly rule: 'plan.needs-version'; readonly version: OpenZfsVersion }
  /** A raidz or dRAID vdev cannot be removed, nor converted to any of the wanted ones. */
  | {
      readonly rule: 'plan.parity-stays';
      readonly vdev: string;
      readonly because: 'parity' | 'width' | 'layout';
    }
  /** A vdev that is not wanted cannot be removed. */
  | {
      readonly rule: 'plan.vdev-stays';
      readonly vdev: string;
      readonly purpose: VdevPurpose;
      readonly refusal: MoveRefusal;
    }
  /** A vdev would have to be removed and a raidz or dRAID added, but each rules out the other. */
  | { readonly rule: 'plan.removal-and-parity'; readonly vdev: string }
  /** There are too few disks of this size or larger. */
  | { readonly rule: 'plan.disks-missing'; readonly sizeBytes: number; readonly missing: number }
  /** The vdev accepts no disks smaller than `sizeBytes`, although the target names some. */
  | { readonly rule: 'plan.smaller-disks'; readonly vdev: string; readonly sizeBytes: number }
  /** The other vdevs have no room for the data of one that must be removed. */
  | { readonly rule: 'plan.no-space' }
  /** A plan exists with one more free disk of this size. */
  | { readonly rule: 'plan.needs-free-disk'; readonly sizeBytes: number }
  /** The search found no plan, and no specific reason applies. */
  | { readonly rule: 'plan.exhausted' }
  /** The search reached its limit. */
  | { readonly rule: 'plan.too-large' };

/** The fallback: a second pool, on disks that the old one does not use. */
export interface Rebuild {
  /** The commands that create the new pool, under a name of its own. */
  readonly commands: readonly string[];
  /** Additional disks needed; 0 if enough are free. */
  readonly missingDisks: number;
  /** The new pool. Disks that are missing have the wanted size. */
  readonly vdevs: readonly SizedVdev[];
}

/** A vdev of the finished pool, and the vdev of the target that it stands for. */
export interface ReachedVdev extends SizedVdev {
  readonly wanted: WantedVdev;
}

export type PlanAnswer =
  | { readonly ok: true; readonly steps: readonly PlanStep[]; readonly vdevs: readonly ReachedVdev[] }
  | {
      readonly ok: false;
      /** Whether the obstacles rule out every plan. Otherwise the search merely found none. */
      readonly isProven: boolean;
      readonly obstacles: readonly Obstacle[];
      readonly rebuild: Rebuild;
    };
