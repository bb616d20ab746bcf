/** Converts between the input of the `zpool remove` check and the pool description that the ZFS tools share. */
import { vdevName } from '../../../simulator/zfs/planner/format.ts';
import { unassignedSlots } from '../pool-design/design.ts';
import { hasDraid, type PoolAdapter, sizeProblem } from '../pool-design/handover.ts';
import { byPurpose, isAuxiliary, isData, purposeOf, purposeProperty } from '../pool-design/purpose.ts';
import { toRows } from '../pool-design/rows.ts';
import { type CaseRow, limits, type RemoveCase } from './case.ts';
import { caseVdevs } from './vdevs.ts';

export const removalAdapter: PoolAdapter<RemoveCase> = {
  maxDisks: limits.disks,
  hasPurposes: true,
  fromPool(pool) {
    const problem = hasDraid(pool) ? 'draid' : sizeProblem(pool, limits.disks);
    if (problem) return problem;
    const { version, used, ashift } = pool;
    const { vdevs, places } = toRows({ ...pool, vdevs: pool.vdevs.toSorted(byPurpose) });
    const rows = vdevs.map((row): CaseRow => ({ ...row, purpose: purposeOf(row), ashift }));
    const taken: RemoveCase = { rows, places, version, used, trouble: 'none', chosen: '' };
    const names = caseVdevs(taken).map((vdev, id) => vdevName({ ...vdev, id }));
    return { ...taken, chosen: names.at(-1) ?? '' };
  },
  toPool(removeCase, received) {
    const all = caseVdevs(removeCase);
    const ashift = all.find(isData)?.ashift ?? 12;
    const rack: number[] = [];
    if (received) for (const place of unassignedSlots(received)) rack[place] = received.rack[place] ?? 0;
    for (const { place, sizeBytes } of all.flatMap(({ disks }) => disks)) rack[place] = sizeBytes;
    return {
      rack: Array.from(rack, (bytes = 0) => bytes),
      vdevs: all.map((vdev) => ({
        ...purposeProperty(vdev),
        layout: vdev.layout,
        disks: vdev.disks.map(({ place }) => place),
      })),
      ashift,
      used: removeCase.used,
      version: removeCase.version,
      isPartial: all.some((vdev) => !isAuxiliary(vdev) && vdev.ashift !== ashift),
    };
  },
};
