/** Fixes that let a guest start on another node: replication jobs, HA resources and rules. */
import type { Guest, Replica } from '../../inventory.ts';
import { uniqueName } from '../../resolve/names.ts';
import { isRead } from '../../topics.ts';
import { diskStorages, distinct, type Lookup, lookupOf } from '../finding.ts';
import { failoverNodes, hasReplicaOn, missingOn, needsReplica } from '../targets.ts';
import {
  change,
  changeGuests,
  guestsOf,
  nameListOf,
  namesOf,
  onlyWhen,
  type Plan,
  realName,
  run,
  runForGuests,
  runForResources,
  sh,
} from './plan.ts';

const SCHEDULE = '*/15';
/** With more possible targets than this, a rule is cheaper than a replica on each. */
const NEW_REPLICAS_MAX = 2;
/** The first release with HA rules in place of groups. */
const RULES_VERSION = 9;

interface Protection {
  readonly replicas: readonly Replica[];
  /** The nodes that HA has to be limited to. */
  readonly only?: readonly string[];
}

function newReplicas({ id, replicas }: Guest, targets: readonly string[]): Replica[] {
  const numbers = replicas.map(({ job }, at) => (job ? Number(job.split('-')[1]) : at));
  const free = Math.max(-1, ...numbers) + 1;
  const schedule = replicas[0]?.schedule ?? SCHEDULE;
  return targets.map((node, at) => ({ node, schedule, job: `${id}-${free + at}`, state: 'ok', ageS: 0 }));
}

/** Undefined if no other node can run the guest, or if that takes a change to a rule that it already has. */
function protectionOf(lookup: Lookup, guest: Guest): Protection | undefined {
  if (diskStorages(lookup, guest).some(({ kind }) => kind === 'local')) return undefined;
  const possible = failoverNodes(lookup, guest);
  const fit = possible.filter((node) => missingOn(lookup, guest, node).length === 0).map(({ name }) => name);
  const bare = needsReplica(lookup, guest) ? fit.filter((node) => !hasReplicaOn(guest, node)) : [];
  const hasRule = guest.rule || guest.isGroupUnknown;
  if (fit.length === 0 || (hasRule && fit.length < possible.length)) return undefined;
  if (fit.length === possible.length && (hasRule || bare.length <= NEW_REPLICAS_MAX))
    return { replicas: newReplicas(guest, bare) };
  const ready = fit.filter((node) => !bare.includes(node));
  const targets = ready.length > 0 ? [] : [bare.find((node) => node > guest.node) ?? bare[0] ?? ''];
  return { replicas: newReplicas(guest, targets), only: [guest.node, ...ready, ...targets].sort() };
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
    run(plan, undefined, sh`ha-manager groupadd ${id} --nodes ${list} --restricted 1`);
    runForResources(plan, guests, (resource) => [sh`ha-manager set ${resource} --group ${id}`]);
  } else {
    const resources = guests.map((guest) => `${guest.type}:${guest.id}`).join(',');
    const line = sh`ha-manager rules add node-affinity ${id} --resources ${resources} --nodes ${list} --strict 1`;
    onlyWhen(plan, versions.length === 0 ? 'hasRules' : undefined, () => run(plan, undefined, line));
  }
  const rule = {
    id,
    isGroup: isGroup || undefined,
    nodes: nodes.map((name) => ({ name, priority: 0 })),
    isStrict: true,
  };
  changeGuests(plan, guests, () => ({ rule }));
}

/** HA would move a guest with a device or an unknown storage to a node where it may not start. */
export function canFailOver(lookup: Lookup, guest: Guest): boolean {
  const { storages, ties = [] } = guest;
  const isMovable = storages.length > 0 && ties.every(({ kind }) => kind === 'iso');
  return isMovable && protectionOf(lookup, guest) !== undefined;
}

/**
 * Gives the guests a replica on every node that HA may pick. `release` lets HA move them;
 * it comes after the first replication, because a failover before that ends in the error state.
 */
export function protect(plan: Plan, candidates: readonly Guest[], release?: () => void): void {
  const lookup = lookupOf(plan.fixed);
  const protections = new Map(candidates.map((guest) => [guest.id, protectionOf(lookup, guest)]));
  const guests = candidates.filter(({ id }) => protections.get(id));
  for (const [id, protection] of protections) if (!protection) plan.leftOut.add(id);
  const added = ({ id }: Guest) => protections.get(id)?.replicas ?? [];

  runForGuests(plan, guests, (guest, id) =>
    added(guest).map(({ job = '', node, schedule }) => {
      const number = Number(job.split('-')[1]);
      return sh`pvesr create-local-job ${id}-${number} ${realName(plan, node)} --schedule ${schedule}`;
    }),
  );
  changeGuests(plan, guests, (guest) => ({ replicas: [...guest.replicas, ...added(guest)] }));

  onlyWhen(plan, guests.some((guest) => added(guest).length > 0) ? 'replicated' : undefined, () => {
    release?.();
    // Only an HA resource can be in a rule.
    const limitOf = ({ id, isHa }: Guest) => (isHa ? protections.get(id)?.only?.join() : undefined);
    const all = plan.fixed.inventory.guests;
    for (const limit of distinct(all.map(limitOf))) {
      const limited = all.filter((guest) => limitOf(guest) === limit);
      addRule(plan, limited, limit.split(','));
    }
  });
}

export function addToHa(plan: Plan): void {
  const lookup = lookupOf(plan.fixed);
  for (const guest of guestsOf(plan)) if (!canFailOver(lookup, guest)) plan.leftOut.add(guest.id);
  const guests = guestsOf(plan).filter(({ id }) => !plan.leftOut.has(id));
  protect(plan, guests, () => {
    onlyWhen(plan, 'quorumSafe', () =>
      runForResources(plan, guests, (resource, { haState }) => [
        sh`ha-manager ${{ syntax: haState === 'ignored' ? 'set' : 'add' }} ${resource} --state started`,
      ]),
    );
    changeGuests(plan, guests, () => ({ isHa: true, haState: 'started' }));
  });
}

/** Offers a restricted storage on the nodes that have its pool, and keeps the guests off the others. */
export function extendStorage(plan: Plan): void {
  const { inventory } = plan.fixed;
  const names = namesOf(plan);
  const storages = inventory.storages.map((storage) => {
    const { id, kind, pool, nodes } = storage;
    // The command replaces the list, so it would take the storage from a node that the text does not show.
    if (!nodes || kind === 'local' || !names.includes(id) || !isRead(inventory, 'corosync')) return storage;
    const hasPool = (node: string) =>
      inventory.pools.some((each) => each.node === node && each.name === pool && !each.assumed);
    const all = inventory.nodes.map(({ name }) => name);
    const extended = all.filter((node) => nodes.includes(node) || kind !== 'zfs' || hasPool(node));
    if (extended.length === nodes.length) return storage;
    onlyWhen(plan, kind === 'zfs' ? undefined : 'reachable', () =>
      run(plan, undefined, sh`pvesm set ${realName(plan, id)} --nodes ${nameListOf(plan, extended)}`),
    );
    return { ...storage, nodes: extended };
  });
  change(plan, { storages });
  protect(plan, guestsOf(plan));
}

export function moveDisks(plan: Plan): void {
  const lookup = lookupOf(plan.fixed);
  const { storages, guests: all } = lookup.inventory;
  const used = new Set(all.flatMap((guest) => guest.storages));
  const target = storages
    .filter(({ nodes, isDisabled, inactiveOn }) => !nodes && !isDisabled && !inactiveOn?.length)
    .filter(({ id, kind, type }) => kind === 'zfs' || type === 'rbd' || (kind === 'external' && used.has(id)))
    .sort((one, other) => Number(used.has(other.id)) - Number(used.has(one.id)))[0];
  if (!target) return;
  const to = realName(plan, target.id);
  const vms = guestsOf(plan).filter(({ type }) => type === 'vm');
  const containers = guestsOf(plan).filter(({ type }) => type === 'ct');
  onlyWhen(plan, 'backedUp', () => {
    runForGuests(plan, vms, ({ id: own }, id) => [
      sh`qm disk move ${id} ${`<DISK-OF-${own}>`} ${to} --delete 1`,
    ]);
    // The volumes of a running container cannot be moved.
    onlyWhen(plan, 'mayStop', () => runForGuests(plan, containers, (_, id) => [sh`pct shutdown ${id}`]));
  });
  onlyWhen(plan, 'containersStopped', () =>
    runForGuests(plan, containers, ({ id: own }, id) => [
      sh`pct move-volume ${id} ${`<VOLUME-OF-${own}>`} ${to} --delete 1`,
      sh`pct start ${id}`,
    ]),
  );
  changeGuests(plan, guestsOf(plan), (guest) => ({
    storages: distinct(
      guest.storages.map((id) => (lookup.storages.get(id)?.kind === 'local' ? target.id : id)),
    ),
  }));
  protect(plan, guestsOf(plan));
}
