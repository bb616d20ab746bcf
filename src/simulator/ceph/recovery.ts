/** Schedules the recovery and backfill of placement groups (PGs). */
import { isCurrent, missingShare, objectsIn, RECOVERY_OBJECTS_PER_SECOND } from './copies.ts';
import type { PlacementGroup } from './placement.ts';
import type { CephCluster, GroupRecord } from './types.ts';

export interface Repair {
  /** Recovery updates the outdated objects of a full copy; backfill makes a new copy. */
  readonly kind: 'recovery' | 'backfill';
  readonly targets: readonly number[];
}

/** The next repair that a PG needs to become clean. Recovery comes before backfill. */
export function nextRepair({ copies, up, acting, blocker }: GroupRecord): Repair | undefined {
  if (blocker) return undefined;
  const outdated = copies.filter((copy) => !isCurrent(copy) && acting.includes(copy.osd));
  if (outdated.length > 0) return { kind: 'recovery', targets: outdated.map(({ osd }) => osd) };
  const targets = up.filter((osd) => !acting.includes(osd));
  return targets.length > 0 ? { kind: 'backfill', targets } : undefined;
}

/**
 * A repair's position in the queue, lowest first: inactive PGs, then recovery, then the backfill of PGs that lack a
 * copy, then the rest.
 */
function rankOf({ inactiveSinceMs, undersizedSinceMs }: GroupRecord, { kind }: Repair): number {
  if (inactiveSinceMs !== undefined) return 0;
  if (kind === 'recovery') return 1;
  return undersizedSinceMs === undefined ? 3 : 2;
}

/**
 * Starts as many repairs as possible: each OSD sends one PG and receives one PG at a time (`osd_max_backfills` is 1).
 * Returns the time at which the first copy will be complete, if any.
 */
export function reserveRecovery(
  cluster: CephCluster,
  groups: readonly PlacementGroup[],
  silent: ReadonlySet<number>,
): number | undefined {
  const queue = groups.flatMap((group) => {
    const record = cluster.groups[group.id];
    const repair = record && record.staleSinceMs === undefined && nextRepair(record);
    if (!repair || [...record.acting, ...record.up].some((osd) => silent.has(osd))) return [];
    const left = Math.min(...repair.targets.map((osd) => missingShare(record.copies, osd)));
    return { group, record, targets: repair.targets, left, rank: rankOf(record, repair) };
  });
  // A PG that has begun is finished before the next one starts.
  queue.sort((a, b) => a.rank - b.rank || a.left - b.left);
  const sending = new Set<number | undefined>();
  const receiving = new Set<number>();
  const ends: number[] = [];
  for (const { group, record, targets, left } of queue) {
    const [primary] = record.acting;
    if (sending.has(primary) || targets.some((osd) => receiving.has(osd))) continue;
    sending.add(primary);
    for (const osd of targets) receiving.add(osd);
    cluster.groups[group.id] = { ...record, receivers: targets };
    ends.push(cluster.peeredAtMs + Math.ceil((1000 * left * objectsIn(group)) / RECOVERY_OBJECTS_PER_SECOND));
  }
  return ends.length > 0 ? Math.min(...ends) : undefined;
}

/** OSDs that receive a PG or wait for one. */
export function recoveringOsds({ groups }: CephCluster): ReadonlySet<number> {
  return new Set(Object.values(groups).flatMap((record) => nextRepair(record)?.targets ?? []));
}
