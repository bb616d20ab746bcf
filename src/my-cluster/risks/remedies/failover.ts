/** Fixes that let a guest start on another node: HA resources and rules. */
import type { Guest } from '../../inventory.ts';
import { uniqueName } from '../../resolve/names.ts';
import { isRead } from '../../topics.ts';
import { type ClusterIndex, diskStorages, distinct, indexCluster } from '../finding.ts';
import { failoverNodes, hasReplicaOn, missingResourceFindings, needsReplica } from '../targets.ts';
import {
  addCommands,
  addResourceCommands,
  changeCluster,
  changeGuests,
  guestsOf,
  nameListOf,
  nameOrPlaceholder,
  namesOf,
  onlyWhen,
  type Plan,
  sh,
} from './plan.ts';

/** The first release with HA rules in place of groups. */
const RULES_VERSION = 9;

interface FailoverScope {
  /** The nodes that HA has to be limited to. */
  readonly only?: readonly string[];
}

/**
 * Determines the nodes to which the guest can fail over. Undefined if no other node has its disks and can run it, or
 * if its existing rule would have to change.
 */
function failoverScopeOf(lookup: ClusterIndex, guest: Guest): FailoverScope | undefined {
  if (diskStorages(lookup, guest).some(({ kind }) => kind === 'local')) return undefined;
  const possible = failoverNodes(lookup, guest);
  const ready = possible
    .filter((node) => missingResourceFindings(lookup, guest, node).length === 0)
    .map(({ name }) => name)
    .filter((node) => !needsReplica(lookup, guest) || hasReplicaOn(guest, node));
  if (ready.length === 0) return undefined;
  if (ready.length === possible.length) return {};
  return guest.rule || guest.isGroupUnknown ? undefined : { only: [guest.node, ...ready].sort() };
}

function addRule(plan: Plan, guests: readonly Guest[], nodes: readonly string[]): void {
  const { inventory } = plan.fixed;
  const rules = inventory.guests.flatMap(({ rule }) => rule ?? []);
  const versions = distinct(inventory.nodes.map(({ version }) => version));
  const isGroup =
    versions.length > 0 ? Math.min(...versions) < RULES_VERSION : rules.some((rule) => rule.isGroup);
  const taken = distinct([...rules, ...(inventory.affinities ?? [])].map(({ id }) => id));
  const id = uniqueName(`failover-${guests[0]?.id}`, new Set(taken));
  const list = nameListOf(plan, nodes);
  if (isGroup) {
    addCommands(plan, undefined, sh`ha-manager groupadd ${id} --nodes ${list} --restricted 1`);
    addResourceCommands(plan, guests, (resource) => [sh`ha-manager set ${resource} --group ${id}`]);
  } else {
    const resources = guests.map((guest) => `${guest.type}:${guest.id}`).join(',');
    const line = sh`ha-manager rules add node-affinity ${id} --resources ${resources} --nodes ${list} --strict 1`;
    onlyWhen(plan, versions.length === 0 ? 'hasRules' : undefined, () => addCommands(plan, undefined, line));
  }
  const rule = {
    id,
    isGroup: isGroup || undefined,
    nodes: nodes.map((name) => ({ name, priority: 0 })),
    isStrict: true,
  };
  changeGuests(plan, guests, () => ({ rule }));
}

/**
 * Whether HA can safely fail the guest over. False for a guest with a local device or an unknown storage, which HA
 * could move to a node where it does not start.
 */
export function canFailOver(lookup: ClusterIndex, guest: Guest): boolean {
  const { storages, ties = [] } = guest;
  const isMovable = storages.length > 0 && ties.every(({ kind }) => kind === 'iso');
  return isMovable && failoverScopeOf(lookup, guest) !== undefined;
}

/** Limits HA to the nodes on which the guests can start. */
export function restrictToViableNodes(plan: Plan, guests: readonly Guest[]): void {
  const lookup = indexCluster(plan.fixed);
  const scopes = new Map(guests.map((guest) => [guest.id, failoverScopeOf(lookup, guest)]));
  for (const [id, scope] of scopes) if (!scope) plan.leftOut.add(id);
  // Only an HA resource can be in a rule.
  const limitOf = ({ id, isHa }: Guest) => (isHa ? scopes.get(id)?.only?.join() : undefined);
  const all = plan.fixed.inventory.guests;
  for (const limit of distinct(all.map(limitOf))) {
    const limited = all.filter((guest) => limitOf(guest) === limit);
    addRule(plan, limited, limit.split(','));
  }
}

export function addToHa(plan: Plan): void {
  const lookup = indexCluster(plan.fixed);
  for (const guest of guestsOf(plan)) if (!canFailOver(lookup, guest)) plan.leftOut.add(guest.id);
  const guests = guestsOf(plan).filter(({ id }) => !plan.leftOut.has(id));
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
    onlyWhen(plan, kind === 'zfs' ? undefined : 'reachable', () =>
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
