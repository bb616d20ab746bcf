/** Invariants that a simulated cluster must satisfy under any sequence of faults. */

import type { ShellWorld } from '../../src/shell/types.ts';
import type { SimEvent } from '../../src/simulator/kernel/types.ts';
import { isWritable } from '../../src/simulator/pmxcfs/cluster-link.ts';
import { LOCK_LIFETIME_MS } from '../../src/simulator/pmxcfs/locks.ts';
import { GUESTS } from './cluster.ts';

const VMIDS = GUESTS.map((sid) => sid.slice(3));

/** A violation of an invariant. */
export interface Breach {
  readonly what: string;
  /**
   * The kind of invariant. `quorum`, `power` and `time` hold unconditionally. `once` (a single master, lock holder or
   * guest instance) and `data` (replicated, acknowledged writes survive) hold as long as all nodes see the same
   * `/etc/pve`. `progress` is violated when something that must happen does not.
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
interface Sight {
  readonly node: string;
  isOn: boolean;
  running: ShellWorld['guests']['running'][string] | undefined;
  crm: ShellWorld['ha']['hosts'][string]['crm'];
  lrm: ShellWorld['ha']['hosts'][string]['lrm'];
}

// These checks run on every event, so they allocate nothing unless they find a breach.
function addGuestsRunningTwice(found: Breach[], sights: readonly Sight[]): void {
  for (const vmid of VMIDS) {
    let first: string | undefined;
    for (const { node, running } of sights) {
      if (running?.[vmid] === undefined) continue;
      if (first !== undefined)
        found.push({
          law: 'once',
          vmid,
          nodes: [first, node],
          what: `guest ${vmid} runs on ${first} and ${node}`,
        });
      first ??= node;
    }
  }
}

function addMasters(found: Breach[], sights: readonly Sight[]): void {
  let first: string | undefined;
  for (const { node, crm } of sights) {
    if (crm?.state.status !== 'master') continue;
    if (first !== undefined)
      found.push({ law: 'once', nodes: [first, node], what: `masters: ${first} and ${node}` });
    first ??= node;
  }
}

type Locks = NonNullable<Sight['crm']>['locks'] | undefined;

/** Whether `locks` contains `lock` and it has not expired. */
function holds(locks: Locks, lock: string, nowMs: number): boolean {
  const held = locks?.[lock];
  return held !== undefined && nowMs - held.heldAtMs < LOCK_LIFETIME_MS;
}

/** Adds a breach for each of these locks that a node after index `at` also holds. */
function addShared(found: Breach[], sights: readonly Sight[], at: number, locks: Locks, nowMs: number): void {
  for (const lock in locks) {
    if (!holds(locks, lock, nowMs)) continue;
    for (let later = at + 1; later < sights.length; later++) {
      const other = sights[later];
      if (holds(other?.crm?.locks, lock, nowMs) || holds(other?.lrm?.locks, lock, nowMs))
        found.push({
          law: 'once',
          nodes: [sights[at]?.node ?? '', other?.node ?? ''],
          what: `lock ${lock} of ${sights[at]?.node} and ${other?.node}`,
        });
    }
  }
}

function addSharedLocks(found: Breach[], sights: readonly Sight[], nowMs: number): void {
  for (let at = 0; at < sights.length - 1; at++) {
    addShared(found, sights, at, sights[at]?.crm?.locks, nowMs);
    addShared(found, sights, at, sights[at]?.lrm?.locks, nowMs);
  }
}

function addDeedsWithoutQuorum(found: Breach[], world: ShellWorld, { type, host }: SimEvent): void {
  if (type !== 'pmxcfs.changed' && type !== 'guests.starting') return;
  if (host === undefined || isWritable(world, host)) return;
  const what = type === 'guests.starting' ? 'started a guest' : 'wrote to /etc/pve';
  found.push({ law: 'quorum', what: `${host} ${what} without quorum` });
}

/** Returns a powered-off node that has a running guest, if there is one. */
function deadWithGuest(sights: readonly Sight[]): string | undefined {
  for (const { node, isOn, running } of sights) {
    if (isOn || running === undefined) continue;
    for (const vmid of VMIDS) if (running[vmid] !== undefined) return node;
  }
  return undefined;
}

/** State that the checker keeps between events. */
interface InspectorMemory {
  /**
   * Subsystems handle a power loss one after another at the same instant, so only a guest that outlasts that instant
   * is a breach.
   */
  dead?: { readonly node: string; readonly atMs: number };
}

/** Creates a function that returns all breaches on these nodes at the time of an event. */
export function inspector(
  nodes: readonly string[],
  memory: InspectorMemory,
): (world: ShellWorld, event: SimEvent) => readonly Breach[] {
  const sights = nodes.map(
    (node): Sight => ({ node, isOn: false, running: undefined, crm: undefined, lrm: undefined }),
  );
  const lookUp = ({ hardware, guests, ha }: ShellWorld) => {
    for (const sight of sights) {
      const daemons = ha.hosts[sight.node];
      sight.isOn = hardware.hosts[sight.node]?.power === 'on';
      sight.running = guests.running[sight.node];
      sight.crm = daemons?.crm;
      sight.lrm = daemons?.lrm;
    }
  };
  const addDead = (found: Breach[], atMs: number) => {
    const node = deadWithGuest(sights);
    const { dead } = memory;
    if (node === undefined) delete memory.dead;
    else if (dead?.node !== node) memory.dead = { node, atMs };
    else if (atMs > dead.atMs) found.push({ law: 'power', what: `a guest runs on ${node}, which is off` });
  };
  const found: Breach[] = [];
  return (world, event) => {
    found.length = 0;
    lookUp(world);
    addDeedsWithoutQuorum(found, world, event);
    addDead(found, event.atMs);
    addGuestsRunningTwice(found, sights);
    addMasters(found, sights);
    addSharedLocks(found, sights, event.atMs);
    return found;
  };
}
