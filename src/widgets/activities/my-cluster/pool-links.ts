/** The link fields that open a pool in the vdev builder and in the expansion planner. Both get only its data vdevs. */

import { diskSizeRange } from '../../../course/models/pool-design/design.ts';
import { diskToken, writeRack, writeVdevs } from '../../../course/models/pool-design/notation.ts';
import { limits } from '../../../course/models/pool-planner/plan-request.ts';
import type { Pool, Vdev } from '../../../my-cluster/inventory.ts';
import type { Layout } from '../../../simulator/zfs/vdev/layout.ts';
import type { Fields } from '../../ui/frame/fragment.ts';

function layoutOf({ type, disks, draid }: Vdev): Layout {
  if (type === 'disk' || type === 'mirror') return { type };
  const parity = Number(type.at(-1));
  if (type.startsWith('raidz')) return { type: 'raidz', parity };
  return { type: 'draid', parity, data: Math.min(8, disks.length - parity), spares: 0, ...draid };
}

function dataVdevs({ vdevs }: Pool): Vdev[] {
  return vdevs.filter((vdev) => vdev.class === 'data');
}

function sizesOf({ disks }: Vdev, diskGb: number): number[] {
  return disks.map(({ sizeBytes = diskGb * 1e9 }) => Math.max(diskSizeRange.minimum, sizeBytes));
}

export function builderFields(pool: Pool, diskGb: number): Fields {
  const vdevs = dataVdevs(pool);
  let diskIndex = 0;
  return {
    disks: writeRack(vdevs.flatMap((vdev) => sizesOf(vdev, diskGb))),
    vdevs: writeVdevs(
      vdevs.map((vdev) => ({ layout: layoutOf(vdev), disks: vdev.disks.map(() => diskIndex++) })),
    ),
    pool: pool.name,
    // The pool exists, so the builder must not refuse mixed vdevs.
    force: 'yes',
  };
}

/**
 * Returns the link fields for the expansion planner. The proposed layout mirrors each single disk, or else adds a
 * vdev like the first. Undefined if the pool is too large for the planner or uses dRAID.
 */
export function plannerFields(pool: Pool, diskGb: number): Fields | undefined {
  const vdevs = dataVdevs(pool);
  const [first] = vdevs;
  if (!first || vdevs.some(({ type }) => type.startsWith('draid'))) return undefined;
  const disksOf = (vdev: Vdev) => `${vdev.disks.length}.${diskToken(Math.min(...sizesOf(vdev, diskGb)))}`;
  const rowsOf = (list: readonly Vdev[]) =>
    list.map((vdev) => `${vdev.type === 'disk' ? 'stripe' : vdev.type}.${disksOf(vdev)}`).join('~');
  const fits = (list: readonly Vdev[]) => list.flatMap(({ disks }) => disks).length <= limits.disks;
  if (!fits(vdevs)) return undefined;
  const singleDiskVdevs = vdevs.filter(({ type }) => type === 'disk');
  const mirrored = vdevs.map(
    (vdev): Vdev =>
      vdev.type === 'disk' ? { ...vdev, type: 'mirror', disks: [...vdev.disks, ...vdev.disks] } : vdev,
  );
  const wanted = singleDiskVdevs.length > 0 ? mirrored : [...vdevs, first];
  const added = singleDiskVdevs.length > 0 ? singleDiskVdevs : [first];
  return {
    start: rowsOf(vdevs),
    wanted: rowsOf(fits(wanted) ? wanted : vdevs),
    free: fits(wanted) ? added.map(disksOf).join('~') : '',
    used: String(Math.min(limits.used, pool.usedPercent ?? 50)),
  };
}
