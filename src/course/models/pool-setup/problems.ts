/** Finds the reasons why `zpool create` would reject a design: hard errors, and those that `-f` overrides. */

import { isAtLeast } from '#simulator/zfs/features.ts';
import { addRefusal, type MoveRefusal } from '#simulator/zfs/next-moves.ts';
import { type SpecRefusal, sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import { type ReplicationRefusal, replicationRefusals } from '#simulator/zfs/vdev/replication-level.ts';
import { type Design, type DesignVdev, topLevelsOf } from './design.ts';
import { isEssential, SPECIAL_SINCE } from './purpose.ts';

export type VdevRefusal =
  SpecRefusal | MoveRefusal | { readonly rule: 'special.version'; readonly since: string };

/** An invalid vdev, by its index in the design. */
export interface VdevProblem {
  readonly vdev: number;
  readonly refusal: VdevRefusal;
}

export interface Problems {
  readonly impossible: readonly VdevProblem[];
  readonly overridable: readonly ReplicationRefusal[];
}

function refusalOf(
  { purpose, layout, disks }: DesignVdev,
  { version }: Pick<Design, 'version'>,
): VdevRefusal | undefined {
  const since = SPECIAL_SINCE['parity' in layout ? 'parity' : 'any'];
  if (purpose === 'special' && !isAtLeast(version, since)) return { rule: 'special.version', since };
  return sizeRefusal(layout, disks.length) ?? addRefusal(layout, version);
}

export function problemsOf(design: Pick<Design, 'rack' | 'vdevs' | 'version'>): Problems {
  const impossible = design.vdevs.flatMap((one, vdev) => {
    const refusal = refusalOf(one, design);
    return refusal ? [{ vdev, refusal }] : [];
  });
  const overridable = replicationRefusals(
    topLevelsOf(design)
      .filter(isEssential)
      .map(({ layout, disks }) => ({
        layout,
        sizes: disks.map((place) => design.rack[place] ?? 0),
      })),
  );
  return { impossible, overridable };
}
