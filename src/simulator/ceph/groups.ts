/**
 * Derives the states of placement groups (PGs), the counts of degraded and misplaced objects, and whether client I/O
 * is blocked.
 */
import { copiesAt, missingShare, objectsIn } from './copies.ts';
import { type PlacementGroup, placementGroups } from './placement.ts';
import { nextRepair } from './recovery.ts';
import type { CephCluster, CephWorld, Copy, GroupRecord } from './types.ts';

export interface GroupState extends PlacementGroup {
  /** For example `active+clean`. */
  readonly state: string;
  /** `state`, split at each `+`. */
  readonly flags: readonly string[];
  /** No running OSD has the PG's newest writes. */
  readonly lacksWrites: boolean;
  /** Clients can read and write all of its objects. */
  readonly canServe: boolean;
  /** The OSDs that serve it, the primary first. */
  readonly acting: readonly number[];
  /** The result of the PG's last peering; absent until an OSD has created the PG. */
  readonly record?: GroupRecord;
}

/** The acting OSDs and the backfill targets. A write goes to all of them. */
export function membersOf(record: GroupRecord | undefined): readonly number[] {
  return record ? [...new Set([...record.acting, ...record.up])] : [];
}

const cannotPeer = ({ blocker }: GroupRecord) => blocker === 'down' || blocker === 'incomplete';

/**
 * The data missing from the copies that CRUSH asks for, in multiples of the PG's object count. It counts as misplaced
 * if another acting OSD has it, and as degraded otherwise.
 */
function shortfall(size: number, record: GroupRecord, copies: readonly Copy[]) {
  const { up, acting } = record;
  let [degraded, misplaced] = [0, 0];
  if (cannotPeer(record)) return { degraded, misplaced };
  const missing = (osd: number | undefined) => (osd === undefined ? 1 : missingShare(copies, osd));
  if (up.length >= size && !up.some(missing)) return { degraded, misplaced };
  const wanted = Array.from({ length: size }, (_, at) => missing(up[at])).sort((a, b) => b - a);
  const standIns = acting.filter((osd) => !up.includes(osd)).map(missing);
  standIns.sort((a, b) => a - b);
  for (const [at, share] of wanted.entries()) {
    const nowhere = Math.min(share, standIns[at] ?? 1);
    degraded += nowhere;
    misplaced += share - nowhere;
  }
  return { degraded, misplaced };
}

/** The PG's state flags, in the order in which Ceph prints them. */
function flagsOf(group: PlacementGroup, record: GroupRecord): readonly string[] {
  const { up, acting, copies, receivers, blocker, staleSinceMs, inactiveSinceMs, undersizedSinceMs } = record;
  const stale = staleSinceMs === undefined ? [] : ['stale'];
  if (blocker && cannotPeer(record)) return [...stale, blocker];
  const { kind } = nextRepair(record) ?? {};
  const isClean = kind === undefined && blocker === undefined && undersizedSinceMs === undefined;
  const isDegraded =
    !isClean && objectsIn(group) > 0 && shortfall(group.pool.size, record, copies).degraded > 0;
  return [
    ...stale,
    inactiveSinceMs === undefined && 'active',
    isClean && 'clean',
    kind === 'recovery' && (receivers.length > 0 ? 'recovering' : 'recovery_wait'),
    blocker,
    undersizedSinceMs !== undefined && 'undersized',
    isDegraded && 'degraded',
    (up.length !== acting.length || up.some((osd, at) => osd !== acting[at])) && 'remapped',
    kind === 'backfill' && (receivers.length > 0 ? 'backfilling' : 'backfill_wait'),
    inactiveSinceMs !== undefined && 'peered',
  ].filter((flag) => typeof flag === 'string');
}

function canServe(record: GroupRecord | undefined): record is GroupRecord {
  return (
    record !== undefined && (record.blocker ?? record.staleSinceMs ?? record.inactiveSinceMs) === undefined
  );
}

/** All PGs as their primaries last reported them. */
export function groupStates(cluster: CephCluster): readonly GroupState[] {
  return placementGroups(cluster).map((group) => {
    const record = cluster.groups[group.id];
    const flags = record ? flagsOf(group, record) : ['unknown'];
    const { id, number, pool, osds } = group;
    return {
      id,
      number,
      pool,
      osds,
      state: flags.join('+'),
      flags,
      record,
      acting: record?.acting ?? [],
      lacksWrites: record?.blocker !== undefined,
      canServe: canServe(record),
    };
  });
}

/** Counts object copies: the wanted total, the missing or outdated ones, and those stored on the wrong OSD. */
export function copyCounts(
  { kernel }: CephWorld,
  cluster: CephCluster,
): { readonly wanted: number; readonly degraded: number; readonly misplaced: number } {
  let [wanted, degraded, misplaced] = [0, 0, 0];
  for (const group of placementGroups(cluster)) {
    const record = cluster.groups[group.id];
    const objects = objectsIn(group);
    wanted += objects * group.pool.size;
    if (!record) continue;
    const shares = shortfall(group.pool.size, record, copiesAt(cluster, group, record, kernel.nowMs));
    degraded += objects * shares.degraded;
    misplaced += objects * shares.misplaced;
  }
  return { wanted, degraded: Math.round(degraded), misplaced: Math.round(misplaced) };
}

/** Names of the pools with a PG that cannot serve clients or that needs an unreachable OSD. */
export function waitingPools(cluster: CephCluster, unreachable: ReadonlySet<number>): readonly string[] {
  const isUnreachable = (osd: number) => unreachable.has(osd);
  const waiting = placementGroups(cluster).filter(({ id }) => {
    const record = cluster.groups[id];
    return !canServe(record) || record.acting.some(isUnreachable) || record.up.some(isUnreachable);
  });
  return [...new Set(waiting.map(({ pool }) => pool.name))].sort();
}

/**
 * The outcome of a connected client's write: it succeeds (`flows`), waits until the monitors mark a silent OSD down
 * (`pauses`), or waits until copies or monitors are back (`blocked`). A client needs the monitors only when the map
 * has to change.
 */
export function ioState(cluster: CephCluster): 'flows' | 'pauses' | 'blocked' {
  const silent = cluster.osds.filter(({ silentSinceMs }) => silentSinceMs !== undefined).map(({ id }) => id);
  if (waitingPools(cluster, new Set(silent)).length === 0) return 'flows';
  return cluster.quorum.length === 0 || waitingPools(cluster, new Set()).length > 0 ? 'blocked' : 'pauses';
}
