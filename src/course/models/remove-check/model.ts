/** Lists the vdevs and devices of a pool, and checks whether `zpool remove` accepts the chosen one. */

import { isAtLeast } from '../../../simulator/zfs/features.ts';
import { vdevName } from '../../../simulator/zfs/planner/format.ts';
import type { PoolRefusal } from '../../../simulator/zfs/pool/refusal.ts';
import {
  checkRemove,
  type RemovePlan,
  removalLayoutRefusal,
} from '../../../simulator/zfs/pool/remove-check.ts';
import { lengthOf } from '../../../simulator/zfs/space/ranges.ts';
import { usedSpace } from '../../../simulator/zfs/space/used-space.ts';
import type { OpenZfsVersion, Pool } from '../../../simulator/zfs/types.ts';
import { findVdev } from '../../../simulator/zfs/vdev/find.ts';
import { pathName } from '../../../simulator/zfs/vdev/names.ts';
import { type SpecRefusal, sizeRefusal } from '../../../simulator/zfs/vdev/parse-vdev-spec.ts';
import { isUsable } from '../../../simulator/zfs/vdev/state.ts';
import { leavesOf, liveTopLevels } from '../../../simulator/zfs/vdev/tree.ts';
import { layoutOfKind } from '../pool-design/edit.ts';
import { SPECIAL_SINCE } from '../pool-design/purpose.ts';
import type { CaseRow, RemoveCase } from './case.ts';
import { samplePool } from './sample-pool.ts';
import { type CaseVdev, caseVdevs } from './vdevs.ts';

export interface ShownVdev extends CaseVdev {
  readonly name: string;
  /** The names of its missing disks. */
  readonly missing: readonly string[];
}

export type Verdict =
  | {
      readonly isAllowed: true;
      readonly plan: RemovePlan;
      /** The bytes copied to the remaining vdevs. */
      readonly movedBytes: number;
    }
  | {
      readonly isAllowed: false;
      readonly refusal: PoolRefusal;
      /** Whether the device is a mirror member, which needs `zpool detach` instead. */
      readonly isMirrorMember: boolean;
      /** Whether the device is a single disk that the pool depends on. */
      readonly isUnprotected: boolean;
      /** Whether the pool has only one data vdev. */
      readonly isLast: boolean;
      /** The layout rule that forbids the removal, if any. ZFS checks it last, so it may report another error first. */
      readonly layoutRule: PoolRefusal['rule'] | undefined;
    };

export type RemoveView =
  | { readonly kind: 'unclear'; readonly refusals: readonly SpecRefusal[] }
  /** This OpenZFS version does not support special vdevs. */
  | { readonly kind: 'too-old'; readonly version: OpenZfsVersion }
  | {
      readonly kind: 'pool';
      readonly vdevs: readonly ShownVdev[];
      /** The vdev or device that is checked: the chosen one, or the first if that no longer exists. */
      readonly chosen: string;
      readonly verdict: Verdict;
    };

function shownVdevs(removeCase: RemoveCase, pool: Pool): readonly ShownVdev[] {
  return caseVdevs(removeCase).map((vdev, id) => {
    const leaves = liveTopLevels(pool).flatMap((top) => (top.id === id ? leavesOf(top.vdev) : []));
    const missing = leaves.filter((leaf) => !isUsable(leaf)).map((leaf) => pathName(leaf));
    return { ...vdev, name: vdevName({ ...vdev, id }), missing };
  });
}

function verdictOn(pool: Pool, name: string): Verdict {
  const result = checkRemove(pool, name);
  if (result.ok) {
    const { plan } = result;
    const moved = plan.kind === 'evacuation' ? lengthOf(usedSpace(pool).get(plan.top.id) ?? []) : 0;
    return { isAllowed: true, plan, movedBytes: moved };
  }
  const isMirrorMember = liveTopLevels(pool).some(
    ({ vdev }) => vdev.type === 'mirror' && leavesOf(vdev).some((leaf) => pathName(leaf) === name),
  );
  const isLast = liveTopLevels(pool, 'normal').length < 2;
  const found = findVdev(pool, name);
  const holdsData = found?.kind === 'vdev' && !found.parent && found.top.allocationClass !== 'log';
  const layoutRule = holdsData ? removalLayoutRefusal(pool, found.top)?.rule : undefined;
  const isUnprotected = holdsData && found.top.vdev.type === 'leaf';
  return { isAllowed: false, refusal: result.refusal, isMirrorMember, isUnprotected, isLast, layoutRule };
}

/** Returns the reason why the row is not a valid vdev, if any. Cache devices and spares are always single disks. */
function validateRow({ purpose, kind, count }: CaseRow, version: OpenZfsVersion): SpecRefusal | undefined {
  if (purpose === 'cache' || purpose === 'spare') return undefined;
  const layout = layoutOfKind(kind, count);
  const allowsParity =
    purpose === 'data' || (purpose === 'special' && isAtLeast(version, SPECIAL_SINCE.parity));
  return 'parity' in layout && !allowsParity
    ? { rule: 'spec.unsupported-layout', purpose, layout: kind }
    : sizeRefusal(layout, count);
}

export function removeView(removeCase: RemoveCase): RemoveView {
  const { version, rows } = removeCase;
  const hasSpecial = rows.some(({ purpose }) => purpose === 'special');
  if (hasSpecial && !isAtLeast(version, SPECIAL_SINCE.any)) {
    return { kind: 'too-old', version };
  }
  const refusals = rows.flatMap((row) => validateRow(row, version) ?? []);
  const hasData = rows.some(({ purpose }) => purpose === 'data');
  if (refusals.length > 0 || !hasData) return { kind: 'unclear', refusals };
  const pool = samplePool(removeCase);
  const vdevs = shownVdevs(removeCase, pool);
  const names = vdevs.flatMap(({ name, disks }) => [name, ...disks.map((disk) => disk.name)]);
  const chosen = names.includes(removeCase.chosen) ? removeCase.chosen : (names[0] ?? '');
  return { kind: 'pool', vdevs, chosen, verdict: verdictOn(pool, chosen) };
}
