/** Fixes that let a guest start on another node: HA resources and rules. */
import { LEFTOVER_LOCKS } from '#simulator/ha/leftover-locks.ts';
import type { Guest, Node } from '../../inventory.ts';
import { hasData, isPoolDown } from '../../report/running.ts';
import { deadUplinks } from '../../report/suitability.ts';
import { uniqueName } from '../../resolve/names.ts';
import { isRead } from '../../topics.ts';
import type { RiskCode } from '../codes.ts';
import { type ClusterIndex, diskStorages, distinct, indexCluster } from '../finding.ts';
import { replicaFindings } from '../present.ts';
import { failoverNodes, missingResourceFindings, needsReplica } from '../targets.ts';
import { voteFindings } from '../votes.ts';
import {
  addCommands,
  addResourceCommands,
  changeCluster,
  changeGuests,
  guestsOf,
  type Note,
  nameListOf,
  nameOrPlaceholder,
  namesOf,
  onlyWhen,
  type Plan,
  sh,
} from './plan.ts';
import { placementOf } from './release.ts';

/** With these risks, HA turns one failure into a reset of the healthy nodes, or starts a guest twice. */
const UNSAFE_VOTES: readonly RiskCode[] = [
  'twoVotes',
  'twoNode',
  'noQuorum',
  'missingVotes',
  'oldLrm',
  'quorumOverridden',
  'maybeOverridden',
];

interface FailoverScope {
  /** The nodes that HA has to be limited to. */
  readonly only?: readonly string[];
}

/** Whether the node has what the guest needs once its own node has failed, apart from a replica. */
export function canRunOn(lookup: ClusterIndex, guest: Guest, node: Node): boolean {
  const downPools = lookup.inventory.pools.filter((pool) => pool.node === node.name && isPoolDown(pool));
  const unplugged = deadUplinks(node).flatMap(({ storages }) => storages);
  const isUnusable = diskStorages(lookup, guest).some(
    ({ id, kind, pool, isDisabled, serverNode }) =>
      isDisabled ||
      serverNode === guest.node ||
      unplugged.includes(id) ||
      (kind === 'zfs' && downPools.some(({ name }) => name === pool)),
  );
  return !isUnusable && missingResourceFindings(lookup, guest, node).length === 0;
}

/** A guest can have only one node rule, and a new one can contradict its resource affinity rules. */
export function canAddRule({ inventory }: ClusterIndex, { id, rule, isGroupUnknown }: Guest): boolean {
  return !rule && !isGroupUnknown && !inventory.affinities?.some(({ guests }) => guests.includes(id));
}

/**
 * Determines the nodes to which the guest can fail over. Undefined if no other node has its disks and can run it, or
 * if its existing rule would have to change.
 */
function failoverScopeOf(lookup: ClusterIndex, guest: Guest): FailoverScope | undefined {
  if (diskStorages(lookup, guest).some(({ kind }) => kind === 'local')) return undefined;
  const possible = failoverNodes(lookup, guest);
  const isReplicated = needsReplica(lookup, guest);
  const ready = possible
    .filter(({ name }) => !isReplicated || guest.replicas.some((each) => each.node === name && hasData(each)))
    .filter((node) => canRunOn(lookup, guest, node))
    .map(({ name }) => name);
  if (ready.length === 0) return undefined;
  if (ready.length === possible.length) return {};
  return canAddRule(lookup, guest) ? { only: [guest.node, ...ready].sort() } : undefined;
}

export function resourceList(guests: readonly Guest[]): string {
  return guests.map(({ type, id }) => `${type}:${id}`).join(',');
}

function addRule(
  plan: Plan,
  guests: readonly Guest[],
  nodes: readonly string[],
  placement: ReturnType<typeof placementOf>,
): void {
  const { inventory } = plan.fixed;
  const rules = inventory.guests.flatMap(({ rule }) => rule ?? []);
  const isGroup = placement === 'groups';
  const taken = distinct([...rules, ...(inventory.affinities ?? [])].map(({ id }) => id));
  const id = uniqueName(`failover-${guests[0]?.id}`, new Set(taken));
  const list = nameListOf(plan, nodes);
  onlyWhen(plan, isRead(inventory, 'haRules') ? undefined : 'inNoRule', () => {
    if (isGroup) {
      addCommands(plan, undefined, sh`ha-manager groupadd ${id} --nodes ${list} --restricted 1`);
      addResourceCommands(plan, guests, (resource) => [sh`ha-manager set ${resource} --group ${id}`]);
    } else {
      const line = sh`ha-manager rules add node-affinity ${id} --resources ${resourceList(guests)} --nodes ${list} --strict 1`;
      onlyWhen(plan, placement === 'unknown' ? 'hasRules' : undefined, () =>
        addCommands(plan, undefined, line),
      );
    }
  });
  const rule = {
    id,
    isGroup: isGroup || undefined,
    nodes: nodes.map((name) => ({ name, priority: 0 })),
    isStrict: true,
  };
  changeGuests(plan, guests, () => ({ rule }));
}

/** Whether the guest is known to start on another node, and from current data. */
export function canFailOver(lookup: ClusterIndex, guest: Guest): boolean {
  const { isConfigRead, isStorageAssumed, ties = [], lock } = guest;
  if (!isConfigRead || isStorageAssumed || ties.length > 0) return false;
  if (lock !== undefined && !LEFTOVER_LOCKS.includes(lock)) return false;
  return replicaFindings(guest).length === 0 && failoverScopeOf(lookup, guest) !== undefined;
}

/** Limits HA to the nodes on which the guests can start. */
export function restrictToViableNodes(plan: Plan, guests: readonly Guest[]): void {
  const lookup = indexCluster(plan.fixed);
  const scopes = new Map(guests.map((guest) => [guest.id, failoverScopeOf(lookup, guest)]));
  for (const [id, scope] of scopes) if (!scope) plan.notes.push({ code: 'leftOut', guest: id });
  const placement = placementOf(lookup.inventory);
  // Only an HA resource can be in a rule.
  const limitOf = ({ id, isHa }: Guest) => (isHa ? scopes.get(id)?.only?.join() : undefined);
  const all = plan.fixed.inventory.guests;
  const limits = all.map(limitOf);
  for (const limit of distinct(limits)) {
    const limited = all.filter((_, at) => limits[at] === limit);
    if (placement === 'upgrading') plan.notes.push({ code: 'upgrading' });
    else addRule(plan, limited, limit.split(','), placement);
  }
}

/** Whether the VM's targets have the RAM for it, besides the `bookedMib` of the HA VMs that fail with it. */
function fitsInMemory(
  lookup: ClusterIndex,
  guest: Guest,
  { only }: FailoverScope,
  bookedMib: number,
): boolean {
  const freeOn = ({ memoryMib = Infinity, usedMemoryMib = 0 }: Node): number => memoryMib - usedMemoryMib;
  const others = failoverNodes(lookup, guest);
  return (
    others.some((node) => (only?.includes(node.name) ?? true) && freeOn(node) >= guest.memoryMib) &&
    others.reduce((sum, node) => sum + freeOn(node), 0) >= bookedMib + guest.memoryMib
  );
}

/** Returns the affected guests that HA can protect, and notes why it cannot protect the others. */
function protectableGuests(plan: Plan): Guest[] {
  const lookup = indexCluster(plan.fixed);
  const { inventory } = lookup;
  const isQuorumUnsafe =
    inventory.qdeviceNode !== undefined ||
    voteFindings(lookup).some(({ code }) => UNSAFE_VOTES.includes(code));
  const isUpgrading = placementOf(inventory) === 'upgrading';
  const bookedMib = new Map<string, number>();
  const book = ({ type, node, memoryMib }: Guest): void => {
    if (type === 'vm') bookedMib.set(node, (bookedMib.get(node) ?? 0) + memoryMib);
  };
  const objectionTo = (guest: Guest): Note['code'] | undefined => {
    if (guest.id === inventory.qdeviceGuest) return 'hostsService';
    if (isQuorumUnsafe) return 'quorumFirst';
    const scope = canFailOver(lookup, guest) && failoverScopeOf(lookup, guest);
    if (!scope) return 'leftOut';
    if (guest.type === 'vm' && !fitsInMemory(lookup, guest, scope, bookedMib.get(guest.node) ?? 0))
      return 'leftOut';
    return scope.only && isUpgrading ? 'upgrading' : undefined;
  };
  for (const guest of inventory.guests) if (guest.isHa && !guest.isStopped) book(guest);
  return guestsOf(plan).filter((guest) => {
    const code = objectionTo(guest);
    if (code) plan.notes.push({ code, guest: guest.id });
    else book(guest);
    return !code;
  });
}

export function addToHa(plan: Plan): void {
  const guests = protectableGuests(plan);
  onlyWhen(plan, 'quorumSafe', () =>
    addResourceCommands(plan, guests, (resource, { haState }) => [
      sh`ha-manager ${{ syntax: haState === 'ignored' ? 'set' : 'add' }} ${resource} --state started`,
    ]),
  );
  changeGuests(plan, guests, () => ({ isHa: true, haState: 'started' }));
  restrictToViableNodes(plan, guests);
}

/** Offers a restricted storage on the nodes that have its pool, and keeps the guests off the others. */
export function extendStorage(plan: Plan): void {
  const { inventory } = plan.fixed;
  const names = namesOf(plan);
  const storages = inventory.storages.map((storage) => {
    const { id, kind, pool, nodes } = storage;
    // `pvesm set --nodes` replaces the list, so with an incomplete node list it would remove the storage from unknown
    // nodes.
    if (!nodes || kind === 'local' || !names.includes(id) || !isRead(inventory, 'corosync')) return storage;
    const hasPool = (node: string) =>
      inventory.pools.some((each) => each.node === node && each.name === pool && !each.assumed);
    const all = inventory.nodes.map(({ name }) => name);
    const extended = all.filter((node) => nodes.includes(node) || kind !== 'zfs' || hasPool(node));
    if (extended.length === nodes.length) return storage;
    onlyWhen(plan, 'reachable', () =>
      addCommands(
        plan,
        undefined,
        sh`pvesm set ${nameOrPlaceholder(plan, id)} --nodes ${nameListOf(plan, extended)}`,
      ),
    );
    return { ...storage, nodes: extended };
  });
  changeCluster(plan, { storages });
  restrictToViableNodes(plan, guestsOf(plan));
}
