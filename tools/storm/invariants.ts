/** Invariants that a simulated cluster must satisfy under any sequence of faults. */

import type { ShellWorld } from '#shell/types.ts';
import type { SimEvent } from '#simulator/kernel/types.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { LOCK_LIFETIME_MS } from '#simulator/pmxcfs/locks.ts';
import { GUESTS } from './cluster.ts';

const VMIDS = GUESTS.map((sid) => sid.slice(3));

/** A violation of an invariant. */
export interface Breach {
  readonly what: string;
  /**
   * The violated invariant:
   * - `time`: time never runs backwards.
   * - `power`: no guest runs on a node that is off.
   * - `quorum`: nothing is written or started without quorum.
   * - `once`: there is at most one master, holder of a lock and instance of a guest.
   * - `data`: replicated, acknowledged writes survive.
   * - `progress`: whatever must happen, such as recovery, does happen.
   * The first three hold unconditionally; `once` and `data` hold as long as all nodes see the same `/etc/pve`.
   */
  readonly law: 'time' | 'power' | 'quorum' | 'once' | 'data' | 'progress';
  /** The affected guest, if any. */
  readonly vmid?: string;
  /** The nodes involved. */
  readonly nodes?: readonly string[];
}

export function isEvent<K extends SimEvent['type']>(event: SimEvent, type: K): event is SimEvent<K> {
  return event.type === type;
}

/**
 * The state of one node that the checks read. It is refreshed for every event, because the objects are replaced over
 * time.
 */
interface NodeView {
  readonly node: string;
  isOn: boolean;
  running: ShellWorld['guests']['running'][string] | undefined;
  crm: ShellWorld['ha']['hosts'][string]['crm'];
  lrm: ShellWorld['ha']['hosts'][string]['lrm'];
}

// These checks run on every event, so they allocate nothing unless they find a breach.
function addGuestsRunningTwice(breaches: Breach[], views: readonly NodeView[]): void {
  for (const vmid of VMIDS) {
    let first: string | undefined;
    for (const { node, running } of views) {
      if (running?.[vmid] === undefined) continue;
      if (first !== undefined)
        breaches.push({
          law: 'once',
          vmid,
          nodes: [first, node],
          what: `guest ${vmid} runs on ${first} and ${node}`,
        });
      first ??= node;
    }
  }
}

function addDuplicateMasters(breaches: Breach[], views: readonly NodeView[]): void {
  let first: string | undefined;
  for (const { node, crm } of views) {
    if (crm?.state.status !== 'master') continue;
    if (first !== undefined)
      breaches.push({ law: 'once', nodes: [first, node], what: `masters: ${first} and ${node}` });
    first ??= node;
  }
}

type Locks = NonNullable<NodeView['crm']>['locks'] | undefined;

/** Whether `locks` contains `lock` and it has not expired. */
function holds(locks: Locks, lock: string, nowMs: number): boolean {
  const held = locks?.[lock];
  return held !== undefined && nowMs - held.heldAtMs < LOCK_LIFETIME_MS;
}

/** Adds a breach for each of these locks that a node after index `at` also holds. */
function addLockConflicts(
  breaches: Breach[],
  views: readonly NodeView[],
  at: number,
  locks: Locks,
  nowMs: number,
): void {
  for (const lock in locks) {
    if (!holds(locks, lock, nowMs)) continue;
    for (let later = at + 1; later < views.length; later++) {
      const other = views[later];
      if (holds(other?.crm?.locks, lock, nowMs) || holds(other?.lrm?.locks, lock, nowMs))
        breaches.push({
          law: 'once',
          nodes: [views[at]?.node ?? '', other?.node ?? ''],
          what: `lock ${lock} of ${views[at]?.node} and ${other?.node}`,
        });
    }
  }
}

function addSharedLocks(breaches: Breach[], views: readonly NodeView[], nowMs: number): void {
  for (let at = 0; at < views.length - 1; at++) {
    addLockConflicts(breaches, views, at, views[at]?.crm?.locks, nowMs);
    addLockConflicts(breaches, views, at, views[at]?.lrm?.locks, nowMs);
  }
}

function addActionsWithoutQuorum(breaches: Breach[], world: ShellWorld, { type, host }: SimEvent): void {
  if (type !== 'pmxcfs.changed' && type !== 'guests.starting') return;
  if (host === undefined || isWritable(world, host)) return;
  const what = type === 'guests.starting' ? 'started a guest' : 'wrote to /etc/pve';
  breaches.push({ law: 'quorum', what: `${host} ${what} without quorum` });
}

/** Returns a powered-off node that has a running guest, if there is one. */
function poweredOffNodeWithGuest(views: readonly NodeView[]): string | undefined {
  for (const { node, isOn, running } of views) {
    if (isOn || running === undefined) continue;
    for (const vmid of VMIDS) if (running[vmid] !== undefined) return node;
  }
  return undefined;
}

/** State that the checker keeps between events. */
interface CheckerState {
  /**
   * A powered-off node that still has a running guest, and when that was first seen. Subsystems handle a power loss
   * one after another at the same instant, so it is a breach only if it outlasts that instant.
   */
  dead?: { readonly node: string; readonly atMs: number };
}

/** Creates a function that returns all breaches on these nodes at the time of an event. */
export function createInvariantChecker(
  nodes: readonly string[],
  state: CheckerState,
): (world: ShellWorld, event: SimEvent) => readonly Breach[] {
  const views = nodes.map(
    (node): NodeView => ({ node, isOn: false, running: undefined, crm: undefined, lrm: undefined }),
  );
  const refreshViews = ({ hardware, guests, ha }: ShellWorld) => {
    for (const view of views) {
      const daemons = ha.hosts[view.node];
      view.isOn = hardware.hosts[view.node]?.power === 'on';
      view.running = guests.running[view.node];
      view.crm = daemons?.crm;
      view.lrm = daemons?.lrm;
    }
  };
  const addGuestWithoutPower = (breaches: Breach[], atMs: number) => {
    const node = poweredOffNodeWithGuest(views);
    const { dead } = state;
    if (node === undefined) delete state.dead;
    else if (dead?.node !== node) state.dead = { node, atMs };
    else if (atMs > dead.atMs) breaches.push({ law: 'power', what: `a guest runs on ${node}, which is off` });
  };
  const breaches: Breach[] = [];
  return (world, event) => {
    breaches.length = 0;
    refreshViews(world);
    addActionsWithoutQuorum(breaches, world, event);
    addGuestWithoutPower(breaches, event.atMs);
    addGuestsRunningTwice(breaches, views);
    addDuplicateMasters(breaches, views);
    addSharedLocks(breaches, views, event.atMs);
    return breaches;
  };
}
