/** Input and result types of the pool planner. */

import type { MoveRefusal } from '../next-moves.ts';
import type { OpenZfsVersion } from '../types.ts';
import type { Layout } from '../vdev/layout.ts';
import type { ReplicationRefusal } from '../vdev/replication-level.ts';

export interface PlanDisk {
  /** The name used in commands: `sda` or a by-id name. */
  readonly name: string;
  readonly sizeBytes: number;
}

/** A top-level vdev for data with its disks. */
export interface PlanVdev {
  /** The number in the vdev's name, such as 0 in `mirror-0`. */
  readonly id: number;
  readonly layout: Layout;
  readonly ashift: number;
  readonly disks: readonly PlanDisk[];
}

/** A vdev of the target layout. Any disks of these sizes will do. */
export interface WantedVdev {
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
  /** Raw bytes of data in the pool. They must still fit after a vdev is removed. */
  readonly usedBytes: number;
}

/** The kind of command. `expand` attaches a disk to a raidz vdev, and `grow` is `zpool online -e`. */
export type StepKind = 'attach' | 'expand' | 'detach' | 'add' | 'replace' | 'remove' | 'grow';

export interface PlanStep {
  readonly kind: StepKind;
  readonly command: string;
  /** Can a later command undo it? */
  readonly isReversible: boolean;
  /** The checks that the command overrides with `-f`. */
  readonly forced: readonly ReplicationRefusal[];
}

/** A reason why the target layout cannot be reached. */
export type Obstacle =
  /** A plan exists, but needs at least this version of OpenZFS. */
  | { readonly rule: 'plan.needs-version'; readonly version: OpenZfsVersion }
  /** A raidz or dRAID vdev cannot be removed, nor converted to any of the wanted ones. */
  | {
      readonly rule: 'plan.parity-stays';
      readonly vdev: string;
      readonly because: 'parity' | 'width' | 'layout';
    }
  /** A vdev that is not wanted cannot be removed. */
  | { readonly rule: 'plan.vdev-stays'; readonly vdev: string; readonly refusal: MoveRefusal }
  /** There are too few disks of this size. */
  | { readonly rule: 'plan.disks-missing'; readonly sizeBytes: number; readonly missing: number }
  /** Members can be replaced by larger disks only. */
  | { readonly rule: 'plan.smaller-disks' }
  /** The search found no plan, and no specific reason applies. */
  | { readonly rule: 'plan.exhausted' }
  /** The search reached its limit. */
  | { readonly rule: 'plan.too-large' };

/** The fallback: create a second pool and copy the data with send and receive. */
export interface Rebuild {
  readonly commands: readonly string[];
  /** Additional disks needed; 0 if enough are free. */
  readonly missingDisks: number;
}

export type PlanAnswer =
  | { readonly ok: true; readonly steps: readonly PlanStep[] }
  | { readonly ok: false; readonly obstacles: readonly Obstacle[]; readonly rebuild: Rebuild };
