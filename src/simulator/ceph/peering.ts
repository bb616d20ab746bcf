/** Peering: decides for each placement group (PG) which of its copies serve it, given the OSD map. */
import { copiesAt, isBackfilled, isCurrent, objectsIn } from './copies.ts';
import { type PlacementGroup, placementGroups } from './placement.ts';
import { reserveRecovery } from './recovery.ts';
import type { CephCluster, Copy, GroupRecord } from './types.ts';

interface OsdMap {
  readonly nowMs: number;
  readonly running: ReadonlySet<number>;
  /** The OSDs that are marked up but do not respond. */
  readonly silent: ReadonlySet<number>;
}

const currentCopy = (osd: number): Copy => ({ osd, unfilled: 0, outdated: 0 });

/** Creates the record of a PG whose copies are all current, as in a new pool or at the start of a scenario. */
function newRecord({ osds }: PlacementGroup): GroupRecord {
  const ids = osds.map(({ id }) => id);
  const copies = ids.map(currentCopy);
  return { copies, up: [], acting: [], lastWriters: ids, receivers: [], takesWrites: false, interval: '' };
}

/**
 * Finds the record of the parent from which a new PG was split when `pg_num` grew. The parent's number is the PG's
 * without its highest bit.
 */
function inheritedRecord(cluster: CephCluster, { pool, number }: PlacementGroup): GroupRecord | undefined {
  for (let own = number; ; own -= 2 ** (31 - Math.clz32(own))) {
    const record = cluster.groups[`${pool.id}.${own.toString(16)}`];
    if (record || own === 0) return record;
  }
}

/**
 * Chooses the acting set from the OSDs with complete copies. Those that CRUSH selects come first; others stand in
 * until those have been backfilled.
 */
function chooseActing(size: number, up: readonly number[], before: GroupRecord, full: readonly number[]) {
  return [...new Set([...up, ...before.acting, ...full])].filter((osd) => full.includes(osd)).slice(0, size);
}

function blockerOf({ lastWriters }: GroupRecord, reachable: readonly Copy[]): GroupRecord['blocker'] {
  if (!reachable.some(({ osd }) => lastWriters.includes(osd))) {
    return lastWriters.length > 0 ? 'down' : 'incomplete';
  }
  return reachable.some(isCurrent) ? undefined : 'recovery_unfound';
}

/**
 * Returns a PG's copies after peering. Backfill targets get an empty copy. Once the PG is clean, running OSDs delete
 * the copies that it no longer uses.
 */
function nextCopies(
  group: PlacementGroup,
  { copies, up, acting }: Pick<GroupRecord, 'copies' | 'up' | 'acting'>,
  { running }: OsdMap,
): readonly Copy[] {
  const added = up.filter((id) => !copies.some(({ osd }) => osd === id));
  if (added.length > 0) return [...copies, ...added.map((osd) => ({ osd, unfilled: 1, outdated: 0 }))];
  const isMember = ({ osd }: Copy) => acting.includes(osd) || up.includes(osd);
  const isClean =
    acting.length === group.pool.size && copies.every((copy) => !isMember(copy) || isCurrent(copy));
  return isClean ? copies.filter((copy) => isMember(copy) || !running.has(copy.osd)) : copies;
}

function peerGroup(group: PlacementGroup, before: GroupRecord, map: OsdMap): GroupRecord {
  const { pool, osds } = group;
  const { nowMs, running, silent } = map;
  const up = osds.map(({ id }) => id).filter((id) => running.has(id));
  const isReported =
    before.copies.some(({ osd }) => running.has(osd)) &&
    (up.length > 0 || before.acting.some((osd) => running.has(osd)));
  if (!isReported) {
    return { ...before, receivers: [], takesWrites: false, staleSinceMs: before.staleSinceMs ?? nowMs };
  }
  const isReachable = (copy: Copy) => running.has(copy.osd) && isBackfilled(copy);
  const blocker = blockerOf(before, before.copies.filter(isReachable));
  const canPeer = blocker === undefined || blocker === 'recovery_unfound';
  // Without objects there is nothing to copy.
  const known =
    canPeer && objectsIn(group) === 0
      ? [...new Set([...before.copies.map(({ osd }) => osd), ...up])].map(currentCopy)
      : before.copies;
  const full = known.filter(isReachable).map(({ osd }) => osd);
  const acting = canPeer ? chooseActing(pool.size, up, before, full) : up;
  const isActive = canPeer && acting.length >= pool.minSize;
  // A write needs every member, so nothing is written while one of them is silent.
  const allMembersRespond = ![...acting, ...up].some((osd) => silent.has(osd));
  const takesWrites = isActive && blocker === undefined && allMembersRespond;
  const interval = `${up}/${acting}/${pool.size}/${pool.minSize}`;
  const undersizedSinceMs = interval === before.interval ? before.undersizedSinceMs : undefined;
  return {
    copies: canPeer ? nextCopies(group, { copies: known, up, acting }, map) : known,
    up,
    acting,
    // Below `min_size`, OSDs still learn of the latest writes from each other.
    lastWriters: takesWrites
      ? acting
      : [...new Set([...before.lastWriters, ...(canPeer && allMembersRespond ? acting : [])])],
    receivers: [],
    takesWrites,
    interval,
    ...(blocker && { blocker }),
    ...(!isActive && { inactiveSinceMs: before.inactiveSinceMs ?? nowMs }),
    ...(canPeer && acting.length < pool.size && { undersizedSinceMs: undersizedSinceMs ?? nowMs }),
  };
}

/**
 * Advances the copies to `nowMs`, peers every PG and starts the next recoveries. Returns the time at which the first
 * recovery will end, if any.
 */
export function peer(cluster: CephCluster, nowMs: number): number | undefined {
  const up = cluster.osds.filter(({ isUp }) => isUp);
  const map: OsdMap = {
    nowMs,
    running: new Set(up.map(({ id }) => id)),
    silent: new Set(up.filter(({ silentSinceMs }) => silentSinceMs !== undefined).map(({ id }) => id)),
  };
  const groups = placementGroups(cluster);
  const records: CephCluster['groups'] = {};
  for (const group of groups) {
    const known = cluster.groups[group.id] ?? inheritedRecord(cluster, group);
    // A PG is created by the first OSD that runs.
    if (!known && !group.osds.some(({ isUp }) => isUp)) continue;
    const before = known ? { ...known, copies: copiesAt(cluster, group, known, nowMs) } : newRecord(group);
    records[group.id] = peerGroup(group, before, map);
  }
  cluster.groups = records;
  cluster.peeredAtMs = nowMs;
  return reserveRecovery(cluster, groups, map.silent);
}
