/** Finds the reasons why `zpool create` would reject a design: hard errors, and those that `-f` overrides. */

import { addRefusal, type MoveRefusal } from '../../../simulator/zfs/next-moves.ts';
import { type SpecRefusal, sizeRefusal } from '../../../simulator/zfs/vdev/parse-vdev-spec.ts';
import {
  type ReplicationRefusal,
  replicationRefusals,
} from '../../../simulator/zfs/vdev/replication-level.ts';
import type { Design, DesignVdev } from './design.ts';

/** An invalid vdev, by its index in the design. */
export interface VdevProblem {
  readonly vdev: number;
  readonly refusal: SpecRefusal | MoveRefusal;
}

export interface Problems {
  readonly impossible: readonly VdevProblem[];
  readonly overridable: readonly ReplicationRefusal[];
}

/** Returns the design's top-level vdevs, with each disk of a stripe as a separate vdev. */
export function topLevelsOf({ vdevs }: Pick<Design, 'vdevs'>): readonly DesignVdev[] {
  return vdevs.flatMap((vdev) =>
    vdev.layout.type === 'disk' ? vdev.disks.map((disk) => ({ ...vdev, disks: [disk] })) : [vdev],
  );
}

export function problemsOf(design: Design): Problems {
  const impossible = design.vdevs.flatMap(({ layout, disks }, vdev) => {
    const refusal = sizeRefusal(layout, disks.length) ?? addRefusal(layout, design.version);
    return refusal ? [{ vdev, refusal }] : [];
  });
  const overridable = replicationRefusals(
    topLevelsOf(design).map(({ layout, disks }) => ({
      layout,
      sizes: disks.map((place) => design.rack[place] ?? 0),
    })),
  );
  return { impossible, overridable };
}
