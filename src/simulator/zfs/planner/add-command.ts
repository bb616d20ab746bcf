/** Builds `zpool add` commands, with `-f` exactly where zpool asks for it. */
import { type ReplicationRefusal, replicationRefusals } from '../vdev/replication-level.ts';
import { formatVdevSpec } from './format.ts';
import { diskSizes, isEssential, purposeOf } from './state.ts';
import type { PlanVdev } from './task.ts';

/** The differences in redundancy and disk size among the vdevs. Log, cache and spare devices are not compared. */
function mismatches(vdevs: readonly PlanVdev[]): readonly ReplicationRefusal[] {
  return replicationRefusals(
    vdevs.filter(isEssential).map(({ layout, disks }) => ({ layout, sizes: diskSizes(disks) })),
  );
}

/** What zpool objects to when these vdevs are added. It does not compare them with a pool that is already mixed. */
export function addObjections(
  pool: readonly PlanVdev[],
  added: readonly PlanVdev[],
): readonly ReplicationRefusal[] {
  return mismatches(mismatches(pool).length > 0 ? added : [...pool, ...added]);
}

/** Whether one command can name both vdevs. A single disk after a mirror would become one of its members. */
export function canFollow(first: PlanVdev, second: PlanVdev): boolean {
  return (
    purposeOf(first) === purposeOf(second) &&
    (first.layout.type === 'disk') === (second.layout.type === 'disk') &&
    mismatches([first, second]).length === 0
  );
}

/** The arguments after the pool's name for vdevs of one purpose, such as `special mirror sdc sdd`. */
export function vdevArguments(vdevs: readonly PlanVdev[]): string {
  const purpose = vdevs[0] ? purposeOf(vdevs[0]) : 'data';
  const specs = vdevs.map(({ layout, disks }) =>
    formatVdevSpec(
      layout,
      disks.map(({ name }) => name),
    ),
  );
  return [...(purpose === 'data' ? [] : [purpose]), ...specs].join(' ');
}

export function addCommand(pool: string, vdevs: readonly PlanVdev[], isForced: boolean): string {
  return `zpool add ${isForced ? '-f ' : ''}${pool} ${vdevArguments(vdevs)}`;
}
