/**
 * Expands the form rows of the `zpool remove` check into vdevs with their disks, in the order in which ZFS lists
 * them.
 */
import { diskName } from '../../../simulator/hardware/disk-name.ts';
import type { PlanDisk, PlanVdev } from '../../../simulator/zfs/planner/task.ts';
import { layoutOfKind } from '../pool-design/edit.ts';
import { isAuxiliary, type Purpose } from '../pool-design/purpose.ts';
import { placeRows, sizesOf } from '../pool-design/rows.ts';
import type { CaseRow, RemoveCase } from './case.ts';

export interface CaseVdev extends Omit<PlanVdev, 'id'> {
  readonly purpose: Purpose;
  readonly disks: readonly (PlanDisk & { readonly place: number })[];
}

export function caseVdevs({ rows, places }: RemoveCase): readonly CaseVdev[] {
  const rank = ({ purpose }: CaseRow): number => ['cache', 'spare'].indexOf(purpose);
  const ordered = rows.toSorted((a, b) => rank(a) - rank(b));
  const placed = placeRows(ordered, places);
  return ordered.flatMap((row, at) => {
    const disks = sizesOf(row).map((sizeBytes, index) => {
      const place = placed[at]?.[index] ?? 0;
      return { name: diskName(place), sizeBytes, place };
    });
    const layout = layoutOfKind(isAuxiliary(row) ? 'stripe' : row.kind, row.count);
    const vdev = { purpose: row.purpose, layout, ashift: isAuxiliary(row) ? 0 : row.ashift, disks };
    return layout.type === 'disk' ? disks.map((disk) => ({ ...vdev, disks: [disk] })) : [vdev];
  });
}
