/** Builds the `zpool` commands that create a pool from a list of vdevs. */

import { formatVdevSpec } from '#simulator/zfs/planner/format.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { replicationRefusals } from '#simulator/zfs/vdev/replication-level.ts';

/** A vdev or a single device of the pool. */
export interface PoolSetupVdev {
  readonly purpose: 'data' | 'special' | 'log' | 'cache' | 'spare';
  readonly layout: Layout;
  readonly ashift: number;
  readonly disks: readonly { readonly name: string; readonly sizeBytes: number }[];
}

/**
 * Groups vdevs that one command can add: those with the same purpose and ashift. A single disk after a mirror or
 * raidz would become one of its members, so it needs its own command.
 */
function batches(vdevs: readonly PoolSetupVdev[]): readonly (readonly PoolSetupVdev[])[] {
  const groups: PoolSetupVdev[][] = [];
  for (const vdev of vdevs) {
    const batch = groups.at(-1);
    const last = batch?.at(-1);
    const isAlike = last?.purpose === vdev.purpose && last.ashift === vdev.ashift;
    const wouldJoinPreviousVdev = vdev.layout.type === 'disk' && last?.layout.type !== 'disk';
    if (batch && isAlike && !wouldJoinPreviousVdev) batch.push(vdev);
    else groups.push([vdev]);
  }
  return groups;
}

/**
 * Counts the redundancy and size mismatches that `zpool` would reject without `-f`. Logs, caches and spares are not
 * compared.
 */
function countMismatches(vdevs: readonly PoolSetupVdev[]): number {
  const compared = vdevs.filter(({ purpose }) => purpose === 'data' || purpose === 'special');
  return replicationRefusals(
    compared.map(({ layout, disks }) => ({ layout, sizes: disks.map(({ sizeBytes }) => sizeBytes) })),
  ).length;
}

/**
 * Returns `zpool create` for the first data vdevs and `zpool add` for each further group, with `-f` where zpool needs
 * it.
 */
export function poolSetupCommands(pool: string, vdevs: readonly PoolSetupVdev[]): readonly string[] {
  const isData = ({ purpose }: PoolSetupVdev) => purpose === 'data';
  const ordered = [...vdevs.filter(isData), ...vdevs.filter((vdev) => !isData(vdev))];
  const [first] = ordered;
  let before: readonly PoolSetupVdev[] = [];
  return batches(ordered).map((batch, at) => {
    const [{ purpose, ashift } = { purpose: 'data', ashift: 12 }] = batch;
    const isForced =
      countMismatches([...before, ...batch]) > countMismatches(before) ||
      (first && ashift > 0 && ashift !== first.ashift);
    before = [...before, ...batch];
    return [
      `zpool ${at === 0 ? 'create' : 'add'}`,
      ...(isForced ? ['-f'] : []),
      ...(ashift > 0 ? [`-o ashift=${ashift}`] : []),
      pool,
      ...(purpose === 'data' ? [] : [purpose]),
      ...batch.map(({ layout, disks }) =>
        formatVdevSpec(
          layout,
          disks.map(({ name }) => name),
        ),
      ),
    ].join(' ');
  });
}
