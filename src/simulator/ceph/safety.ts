/** Whether OSDs can be stopped or destroyed, judged as the Ceph manager does (`DaemonServer.cc`). */
import { isCurrent } from './copies.ts';
import { type GroupState, groupStates, membersOf } from './groups.ts';
import type { CephCluster } from './types.ts';

/** The placement groups (PGs), grouped by the effect that stopping some OSDs would have on them. */
export interface StopReport {
  readonly unknown: readonly GroupState[];
  readonly alreadyInactive: readonly GroupState[];
  readonly becomeInactive: readonly GroupState[];
  readonly becomeDegraded: readonly GroupState[];
  readonly becomeMoreDegraded: readonly GroupState[];
}

const isDegraded = ({ flags }: GroupState) => flags.includes('degraded');

/** The OSDs that keep a PG available: its acting set or, if it is degraded, only the members with a current copy. */
function usableOsds(group: GroupState): readonly number[] {
  const current = group.record?.copies.filter(isCurrent).map(({ osd }) => osd) ?? [];
  return isDegraded(group) ? group.acting.filter((osd) => current.includes(osd)) : group.acting;
}

export function stopReport(cluster: CephCluster, ids: readonly number[]): StopReport {
  const groups = groupStates(cluster);
  const affected = groups.filter((group) => usableOsds(group).some((osd) => ids.includes(osd)));
  const alreadyInactive = affected.filter(({ flags }) => !flags.includes('active'));
  const becomeInactive = affected.filter(
    (group) => usableOsds(group).filter((osd) => !ids.includes(osd)).length < group.pool.minSize,
  );
  const safe = affected.filter(
    (group) => !alreadyInactive.includes(group) && !becomeInactive.includes(group),
  );
  return {
    unknown: groups.filter(({ record }) => record === undefined),
    alreadyInactive,
    becomeInactive,
    becomeDegraded: safe.filter((group) => !isDegraded(group)),
    becomeMoreDegraded: safe.filter(isDegraded),
  };
}

/**
 * Whether an OSD is `safe` to destroy, or why not:
 * - `mapped`: PGs are still mapped to it.
 * - `unreported`: it is down while some PGs are not clean, so its contents are unknown.
 * - `storing`: it still holds copies while some PGs are not clean.
 */
export type DestroyVerdict = 'safe' | 'mapped' | 'unreported' | 'storing';

/**
 * Decides whether an OSD is safe to destroy. While any PG is not clean, even an OSD without mapped PGs may hold a
 * copy that is needed.
 */
export function destroyVerdict(
  cluster: CephCluster,
  id: number,
): { readonly verdict: DestroyVerdict; readonly mappedGroups: number } {
  const osd = cluster.osds.find((other) => other.id === id);
  if (osd === undefined) return { verdict: 'safe', mappedGroups: 0 };
  const groups = groupStates(cluster);
  const mappedGroups = groups.filter(({ record }) => membersOf(record).includes(id)).length;
  if (mappedGroups > 0) return { verdict: 'mapped', mappedGroups };
  if (groups.every(({ flags }) => flags.includes('active') && flags.includes('clean'))) {
    return { verdict: 'safe', mappedGroups };
  }
  if (!osd.isUp) return { verdict: 'unreported', mappedGroups };
  const isStoring = groups.some(({ record }) => record?.copies.some((copy) => copy.osd === id));
  return { verdict: isStoring ? 'storing' : 'safe', mappedGroups };
}
