/**
 * Rules that say how each exercise check is judged from pasted output: directly, on a simulated copy of the cluster
 * (`'copy'`), or not at all. A check without a rule cannot be judged.
 */
import type { Guest, Inventory, Node, Pool, Replica, Storage } from '../inventory.ts';
import { isDegraded, systemStorage } from './copy.ts';
import {
  type Blind,
  type CheckObservation,
  missingClusterOutput,
  missingNodeOutput,
  missingOutput,
  NEVER_OBSERVABLE,
  withNode,
} from './observation.ts';

/** A check's arguments as written, with guests reduced to their VMID. Optional arguments may be absent. */
export type Arguments = Readonly<Record<string, string | undefined>>;
type Rule = (inventory: Inventory, args: Arguments) => CheckObservation;

/**
 * The rule for checks on membership and votes. `pvecm status` is collected on one node, and shows only that node's
 * side of a partition.
 */
const votesRule: Rule = (inventory, { node = '' }) =>
  missingClusterOutput(inventory, 'corosync', 'quorum') ??
  withNode(inventory, node, ({ isOffline, addresses }) => {
    if (isOffline) return missingOutput('quorum', node);
    // Fail the check for a standalone node, because its simulated copy would be a one-node cluster.
    return addresses.length > 0 && 'copy';
  });

const poolRule =
  (observe: (pool: Pool) => CheckObservation): Rule =>
  (inventory, args) =>
    withNode(inventory, args.node ?? '', (node) => {
      const pool = inventory.pools.find((each) => each.node === node.name && each.name === args.pool);
      if (pool?.isNodeAssumed) return missingOutput('pools', node.name);
      return missingNodeOutput(node, 'pools') ?? (pool && !pool.assumed ? observe(pool) : false);
    });

const storageRule =
  (
    observe: (storage: Storage, node: Node, inventory: Inventory, args: Arguments) => CheckObservation,
  ): Rule =>
  (inventory, args) =>
    missingClusterOutput(inventory, 'storages') ??
    withNode(inventory, args.node ?? '', (node) => {
      const storage = inventory.storages.find(({ id }) => id === args.storage);
      return storage ? observe(storage, node, inventory, args) : false;
    });

function isActive(storage: Storage, { name }: Node, { pools }: Inventory): CheckObservation {
  if (storage.isDisabled || storage.nodes?.includes(name) === false || storage.inactiveOn?.includes(name))
    return false;
  if (!storage.activeOn?.includes(name)) return { kind: 'output', command: 'pvesm status', node: name };
  const isCopied =
    storage.kind === 'zfs' && pools.some((pool) => pool.node === name && pool.name === storage.pool);
  return isCopied ? 'copy' : true;
}

/**
 * Creates a rule that looks up a guest and passes it to `observe`. A guest counts as absent only if every node has
 * listed its guests.
 */
const guestRule =
  (observe: (guest: Guest, inventory: Inventory, args: Arguments) => CheckObservation): Rule =>
  (inventory, args) => {
    if (isDegraded(inventory)) return { kind: 'failure' };
    const guest = inventory.guests.find(({ id }) => String(id) === (args.guest ?? args.guests));
    if (guest) return guest.isNodeAssumed ? missingOutput('guests') : observe(guest, inventory, args);
    if (args.guests?.includes(',')) return NEVER_OBSERVABLE;
    const unlisted = inventory.nodes.map((node) => missingNodeOutput(node, 'guests')).find(Boolean);
    return missingClusterOutput(inventory, 'corosync') ?? unlisted ?? 'copy';
  };

const missingGuestConfig = ({ type, id, node }: Guest): Blind => ({
  kind: 'output',
  command: `${type === 'vm' ? 'qm' : 'pct'} config ${id}`,
  node,
});

const replicasRule = (observe: (replicas: readonly Replica[]) => CheckObservation): Rule =>
  guestRule((guest, inventory) => {
    const { replicas, node } = guest;
    if (replicas.some(({ state }) => state === undefined)) return missingOutput('replicationStatus', node);
    const observation = missingClusterOutput(inventory, 'replication') ?? observe(replicas);
    if (observation !== 'copy' || replicas.length === 0) return observation;
    if (replicas.some(({ isScheduleAssumed }) => isScheduleAssumed)) return missingOutput('replication');
    if (systemStorage(inventory, guest)) return 'copy';
    return guest.isConfigRead ? NEVER_OBSERVABLE : missingGuestConfig(guest);
  });

/**
 * Judges a check on the last replication runs. In the simulated copy every job has just succeeded, so the copy is
 * used only if all real jobs did too.
 */
function observeLastRuns(replicas: readonly Replica[]): CheckObservation {
  const working = replicas.filter(({ state }) => state === 'ok');
  if (working.length === replicas.length) return 'copy';
  return working.length === 0 ? false : NEVER_OBSERVABLE;
}

const haRule = (observe: (state: NonNullable<Guest['haState']>, args: Arguments) => CheckObservation): Rule =>
  guestRule(({ haState }, inventory, args) => {
    if (haState === undefined) return missingClusterOutput(inventory, 'haResources') ?? 'copy';
    if (haState === 'unknown' || inventory.haFault === 'unknown') return missingOutput('haStatus');
    return (
      missingClusterOutput(inventory, 'haStatus') ??
      (inventory.haFault ? { kind: 'failure' } : observe(haState, args))
    );
  });

const REQUESTED_STATES: readonly string[] = ['started', 'stopped', 'disabled', 'ignored'];

/** Maps the name of each check that pasted output can show to the rule that judges it. */
export const SHOWN_CHECKS: Readonly<Record<string, Rule>> = {
  members: votesRule,
  'qdevice-votes': votesRule,
  'qdevice-silent': votesRule,
  'links-configured': (inventory, { node = '', count }) =>
    missingClusterOutput(inventory, 'corosync') ??
    // Count a single node's links directly, because its simulated copy always has one.
    withNode(inventory, node, ({ addresses }) =>
      inventory.nodes.length > 1 ? 'copy' : addresses.length >= Number(count),
    ),
  'links-at-least': (inventory, { node = '', count }) =>
    missingClusterOutput(inventory, 'corosync') ??
    withNode(inventory, node, ({ connectedLinks }) => {
      if (inventory.nodes.length > 2) return NEVER_OBSERVABLE;
      if (inventory.nodes.length === 1) return Number(count) === 0;
      if (connectedLinks === undefined) return { kind: 'output', command: 'corosync-cfgtool -s' };
      return connectedLinks >= Number(count);
    }),

  'pool-exists': poolRule(() => 'copy'),
  'pool-redundant': poolRule(() => 'copy'),
  'pool-healthy': poolRule(({ state }) => state === undefined && 'copy'),
  'storage-within': storageRule(({ kind, pool }, _node, { pools }, args) => {
    if (kind !== 'zfs') return false;
    return pools.some(({ name }) => name === pool) ? 'copy' : pool === args.pool;
  }),
  'storage-active': storageRule(isActive),

  'guest-on-storage': guestRule((guest, inventory, { storage }) => {
    if (!guest.isConfigRead || guest.isStorageAssumed) return missingGuestConfig(guest);
    const [own] = guest.storages;
    if (own === undefined) return missingClusterOutput(inventory, 'storages') ?? false;
    return systemStorage(inventory, guest) ? 'copy' : own === (storage ?? own);
  }),
  'guest-process': guestRule(({ isSeenRunning, isStopped, node }) => {
    if (isSeenRunning) return 'copy';
    return isStopped ? false : missingOutput('guests', node);
  }),

  // The state of a disabled or overdue job does not tell how its last run ended.
  replicated: replicasRule((replicas) =>
    replicas.some(({ state }) => state === 'disabled' || state === 'overdue')
      ? NEVER_OBSERVABLE
      : observeLastRuns(replicas),
  ),
  'replicates-every': replicasRule(observeLastRuns),
  'replication-fails': replicasRule((replicas) => replicas.some(({ state }) => state === 'failing')),
  'replication-disabled': replicasRule(
    (replicas) => replicas.length > 0 && replicas.every(({ state }) => state === 'disabled'),
  ),

  'ha-started': haRule((state) => state === 'started' && 'copy'),
  'ha-error': haRule((state) => state === 'error'),
  'ha-resource': haRule((state, { state: wanted }) => {
    if (wanted === undefined) return true;
    return REQUESTED_STATES.includes(state) ? state === wanted : NEVER_OBSERVABLE;
  }),
};
