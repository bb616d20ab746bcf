/**
 * Computes the effect of lost nodes and OSDs on Ceph storages. A pool stalls when any placement group does, so the
 * group with the most copies on failed OSDs decides. Recovery starts after ten minutes at the earliest and is
 * ignored.
 */

import { DETECTION_MS, MIN_REPORTERS, REPORT_TIMEOUT_MS } from '#simulator/ceph/failure-reports.ts';
import type { Cluster } from '../assumptions.ts';
import { storageHealth } from '../ceph-checks.ts';
import type { Inventory, Storage } from '../inventory.ts';
import {
  type CephPool,
  monitorsOf,
  osdsOf,
  type PlacedOsd,
  pastedPoolsOf,
  poolsOf,
} from '../simulated-copy/ceph-layout.ts';
import type { StorageImpact } from './types.ts';

export interface CephLoss {
  /** The nodes that have failed, are fenced or are cut off from Ceph. */
  readonly nodes: readonly string[];
  readonly osds: readonly number[];
  /** The nodes keep their disks, because they are only fenced or cut off. */
  readonly areNodesIntact?: boolean;
}

/** The possible states of a Ceph storage after a failure, from best to worst. */
const STATES = ['works', 'paused', 'unknown', 'stalled', 'lost'] as const;
type State = (typeof STATES)[number];

/** Ceph flags that block clients even without any failure. */
const BLOCKING_FLAGS = ['pause', 'pauserd', 'pausewr', 'full'];

const worstOf = (states: readonly State[]): State =>
  STATES.findLast((state) => states.includes(state)) ?? 'works';

/** Combines Ceph's current state with the nodes and OSDs that the failure removes. */
function situationOf(inventory: Inventory, loss: CephLoss) {
  const offline = inventory.nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name);
  const osds = osdsOf(inventory).map((osd) => (offline.includes(osd.node) ? { ...osd, isDown: true } : osd));
  const isLost = ({ id, node }: PlacedOsd) => loss.nodes.includes(node) || loss.osds.includes(id);
  return {
    inventory,
    loss,
    osds,
    goneNodes: [...offline, ...loss.nodes],
    isGone: (osd: PlacedOsd) => osd.isDown === true || isLost(osd),
    isDestroyed: (osd: PlacedOsd) =>
      loss.areNodesIntact
        ? osd.isDown === true || loss.osds.includes(osd.id)
        : osd.isDown === true || isLost(osd),
  };
}

type Situation = ReturnType<typeof situationOf>;

function domainsOf(pool: CephPool, osds: readonly PlacedOsd[]): Set<string | number> {
  return new Set(osds.map((osd) => (pool.domain === 'osd' ? osd.id : osd.node)));
}

/**
 * Returns the OSDs that hold a pool's copies. An OSD that is out keeps its copies while it runs and no other host can
 * take them.
 */
function holdersOf(pool: CephPool, osds: readonly PlacedOsd[]): PlacedOsd[] {
  const eligible = osds.filter((osd) => pool.class === undefined || (osd.class ?? pool.class) === pool.class);
  const inside = eligible.filter(({ isOut }) => !isOut);
  const used = domainsOf(pool, inside);
  if (used.size >= pool.size) return inside;
  const standIns = eligible.filter(
    (osd) => osd.isOut && !osd.isDown && !used.has(pool.domain === 'osd' ? osd.id : osd.node),
  );
  return [...inside, ...standIns];
}

/**
 * Returns a pool's state after the failure if `holders` have its copies. `lacking` is the number of copies that are
 * missing although their OSDs run.
 */
function stateWith(situation: Situation, pool: CephPool, holders: readonly PlacedOsd[], lacking = 0): State {
  const { inventory, loss, isGone, isDestroyed } = situation;
  const copies = Math.min(pool.size, domainsOf(pool, holders).size) - lacking;
  const left = (isMissing: (osd: PlacedOsd) => boolean) =>
    copies - domainsOf(pool, holders.filter(isMissing)).size;
  const running = holders.filter(({ isDown }) => !isDown);
  if (left(isDestroyed) < 1 && running.some(isDestroyed)) return 'lost';
  if (left(isGone) < pool.minSize) return 'stalled';
  if (running.some(isGone) && inventory.ceph?.flags?.includes('nodown')) return 'stalled';
  // An OSD that stops on a running node refuses connections, so clients do not wait for it.
  return running.some(({ node }) => loss.nodes.includes(node)) ? 'paused' : 'works';
}

function poolState(situation: Situation, pool: CephPool): State {
  const { inventory, osds, isGone } = situation;
  const holders = holdersOf(pool, osds);
  const state = stateWith(situation, pool, holders);
  const isDegraded = inventory.ceph?.isDegraded === true;
  // Racks, rooms and separate CRUSH roots are not in the inventory. Such rules only guarantee that no host has two
  // copies.
  if (pool.domain === 'other' && (isDegraded || domainsOf(pool, holders.filter(isGone)).size > 1))
    return 'unknown';
  if (!isDegraded || state === 'stalled' || state === 'lost') return state;
  // Recovery may still be replacing the copies of an OSD that is out, or updating those of one that is back.
  const beforeRecovery = holdersOf(
    pool,
    osds.map((osd) => (osd.isDown ? { ...osd, isOut: false } : osd)),
  );
  const isExplained = osds.some(({ isDown }) => isDown) || domainsOf(pool, holders).size < pool.size;
  const worst = stateWith(situation, pool, beforeRecovery, isExplained ? 0 : 1);
  return worst === 'stalled' || worst === 'lost' ? 'unknown' : state;
}

function monitorState({ inventory, goneNodes }: Situation): State {
  const monitors = monitorsOf(inventory);
  const running = monitors.filter(({ node, isDown }) => !isDown && !goneNodes.includes(node));
  if (inventory.ceph?.monitors.length) return 2 * running.length > monitors.length ? 'works' : 'stalled';
  if (inventory.ceph?.lacksMonitor && goneNodes.length > 0) return 'unknown';
  if (2 * running.length > monitors.length) return 'works';
  return 2 * goneNodes.length >= inventory.nodes.length ? 'stalled' : 'unknown';
}

/** Whether assuming defaults would be unsafe, because something is already broken or configured differently. */
function isUndecided({ inventory, osds }: Situation, storage: Storage): boolean {
  const { ceph } = inventory;
  const pools = pastedPoolsOf(inventory, storage);
  const hasOsds = ceph !== undefined && ceph.osds.length > 0;
  const hasOneClass = new Set(osds.map((osd) => osd.class)).size === 1;
  const isKnown =
    hasOsds &&
    ceph.osds.every(({ node }) => node !== undefined) &&
    (hasOneClass || (pools.length > 0 && pools.every(({ domain }) => domain !== undefined)));
  const isBroken =
    osds.some(({ isDown, isOut }) => isDown || isOut) ||
    ceph?.isDegraded === true ||
    (!hasOsds && ceph?.health !== undefined && storageHealth(ceph) !== 'OK');
  return (isBroken && !isKnown) || (pools.length === 0 && ceph?.hasOtherDefaults === true);
}

/**
 * Whether fewer than `min_size` nodes remain after excluding those with a down OSD. Some placement groups then stall,
 * wherever the other OSDs are.
 */
function lacksNodes({ inventory, goneNodes }: Situation, pool: CephPool): boolean {
  const down = (inventory.ceph?.osds ?? []).filter(({ isDown, isOut }) => isDown && !isOut);
  const left = inventory.nodes.filter(
    ({ name }) => !goneNodes.includes(name) && !down.some(({ node }) => node === name),
  );
  return pool.domain !== 'osd' && left.length < pool.minSize;
}

function storageState(situation: Situation, storage: Storage): State {
  const { inventory } = situation;
  const { ceph } = inventory;
  const needed = poolsOf(inventory, storage);
  const pools = needed.map((pool): State => {
    if (!isUndecided(situation, storage)) return poolState(situation, pool);
    return lacksNodes(situation, pool) ? 'stalled' : 'unknown';
  });
  // An erasure-coded pool that is not linked to any storage may hold this storage's data; the pasted output does not
  // say.
  const mayNeedMore = ceph?.pools.some(
    (pool) =>
      pool.isErasure &&
      !ceph.pools.some(({ needs }) => needs === pool.name) &&
      !['works', 'paused'].includes(poolState(situation, pool)),
  );
  return worstOf([
    ...pools,
    monitorState(situation),
    ceph?.flags?.some((flag) => BLOCKING_FLAGS.includes(flag)) ? 'stalled' : 'works',
    ceph?.isInactive || (storageHealth(ceph) ?? ceph?.health) === 'ERR' || mayNeedMore ? 'unknown' : 'works',
  ]);
}

/**
 * The I/O pause in seconds until the monitors mark the unresponsive OSDs down. With too few hosts left to report
 * them, the monitors wait for a timeout.
 */
function pauseOf({ osds, isGone }: Situation): number {
  const reporters = new Set(osds.filter((osd) => !isGone(osd)).map(({ node }) => node));
  return (reporters.size >= MIN_REPORTERS ? DETECTION_MS : REPORT_TIMEOUT_MS) / 1000;
}

/** Returns the impact on each Ceph storage that the failure affects, as seen from the remaining nodes. */
export function cephImpact({ inventory }: Cluster, loss: CephLoss): StorageImpact[] {
  const storages = inventory.storages.filter(({ kind, isDisabled }) => kind === 'ceph' && !isDisabled);
  if (storages.length === 0) return [];
  const situation = situationOf(inventory, loss);
  const remaining = inventory.nodes.map(({ name }) => name).filter((name) => !loss.nodes.includes(name));
  return storages.flatMap((storage) => {
    const state = storageState(situation, storage);
    if (state === 'works') return [];
    const nodes = remaining.filter((name) => storage.nodes?.includes(name) ?? true);
    return { id: storage.id, nodes, state, ...(state === 'paused' && { pauseS: pauseOf(situation) }) };
  });
}
