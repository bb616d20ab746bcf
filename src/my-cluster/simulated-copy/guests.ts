/** Selects which of the user's guests are simulated, and on which storage. */

import type { Cluster } from '../assumptions.ts';
import type { Guest, Inventory, Storage } from '../inventory.ts';
import { uniqueName } from '../resolve/names.ts';
import { withNeededPools } from '../resolve/pools.ts';
import { DEFAULT_SCHEDULE } from '../resolve/replicas.ts';
import { serverOf } from './servers.ts';

/** The maximum number of simulated guests. More would take too long to set up. */
export const SIMULATED_GUESTS_MAX = 60;

/** Storage kinds, ordered from the most to the least restrictive for a failover. */
const LIMITING: readonly Storage['kind'][] = ['local', 'zfs', 'external', 'ceph'];

const GUESSES = {
  local: { kind: 'local', type: 'dir' },
  replicated: { kind: 'zfs', type: 'zfspool' },
  ceph: { kind: 'ceph', type: 'rbd' },
} as const;

function storagesOf({ inventory }: Cluster, guest: Guest): Storage[] {
  return guest.storages.flatMap((id) => inventory.storages.find((storage) => storage.id === id) ?? []);
}

/** The storage that the guest's one simulated disk is on. */
export function simulatedStorage(cluster: Cluster, guest: Guest): Storage | undefined {
  const storages = storagesOf(cluster, guest);
  const storage = LIMITING.flatMap((kind) => storages.filter((each) => each.kind === kind))[0];
  const hasPool = (node: string) =>
    cluster.inventory.pools.some((pool) => pool.node === node && pool.name === storage?.pool);
  const isMissing = storage?.kind === 'zfs' && ![guest, ...guest.replicas].every(({ node }) => hasPool(node));
  const lacksServer = storage?.kind === 'external' && !serverOf(cluster.inventory, storage.id);
  return isMissing || lacksServer ? undefined : storage;
}

/** Puts the guests whose storage is unknown on the storage that the user assumes. */
export function withAssumedStorage(cluster: Cluster): Cluster {
  const { inventory, assumptions } = cluster;
  const { storage: guess } = assumptions;
  if (guess === 'unknown' || (guess === 'ceph' && inventory.nodes.length < 3)) return cluster;
  const id = uniqueName('assumed', new Set(inventory.storages.map((storage) => storage.id)));
  const pool =
    guess === 'replicated' ? (inventory.pools.find(({ isRoot }) => !isRoot)?.name ?? 'tank') : undefined;
  const storages = [...inventory.storages, { id, pool, ...GUESSES[guess] }];
  const guests = inventory.guests.map((guest) => {
    if (guest.storages.length > 0 || guest.isConfigRead) return guest;
    const targets = inventory.nodes.filter(({ name }) => pool !== undefined && name !== guest.node);
    return {
      ...guest,
      storages: [id],
      replicas: targets.map(({ name }) => ({ node: name, schedule: DEFAULT_SCHEDULE, state: 'ok' as const })),
    };
  });
  return {
    assumptions,
    inventory: { ...inventory, storages, guests, pools: withNeededPools(inventory.pools, storages, guests) },
  };
}

/**
 * Selects the guests to simulate, up to the limit. One running guest of each distinct configuration has priority,
 * then the other running guests, then the stopped ones.
 */
export function simulatedGuests({ guests }: Inventory): Guest[] {
  const running = guests.filter(({ isStopped }) => !isStopped);
  const keyOf = ({ node, type, storages, haState, isHa, replicas, rule }: Guest) =>
    JSON.stringify([node, type, storages, haState, isHa, replicas.map((replica) => replica.node), rule]);
  const kinds = new Map(running.toReversed().map((guest) => [keyOf(guest), guest]));
  const chosen = new Set(
    [...new Set([...kinds.values(), ...running, ...guests])].slice(0, SIMULATED_GUESTS_MAX),
  );
  return guests.filter((guest) => chosen.has(guest));
}
