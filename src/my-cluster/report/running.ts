/** Determines which guests were running when the cluster's output was collected. */
import type { Guest, Inventory, Pool, Replica, Storage } from '../inventory.ts';
import { isRead } from '../topics.ts';

export function storagesById({ storages }: Inventory): ReadonlyMap<string, Storage> {
  return new Map(storages.map((storage) => [storage.id, storage]));
}

export function hasUnknownStorage({ storages, isConfigRead }: Guest): boolean {
  return storages.length === 0 && !isConfigRead;
}

/** Whether the text shows all replication jobs of a guest. `pvesr status` lists those of its own node's guests. */
export function areJobsKnown(inventory: Inventory, { node, isNodeAssumed }: Guest): boolean {
  const home = isNodeAssumed ? undefined : inventory.nodes.find(({ name }) => name === node);
  return isRead(inventory, 'replication') || (home !== undefined && isRead(home, 'replicationStatus'));
}

/** Whether a replica is assumed to hold data: false only if its job has never succeeded. */
export function hasData({ state, isEmpty }: Replica): boolean {
  return state === 'ok' || (state !== 'neverRun' && !isEmpty);
}

export function isPoolDown({ state }: Pool): boolean {
  return state !== undefined && state !== 'DEGRADED';
}

/**
 * Returns the running guests: those that are neither stopped, halted nor already down because of their node, their storage or
 * their HA state.
 */
export function runningGuests(inventory: Inventory): Guest[] {
  const offline = new Set(inventory.nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name));
  const downPools = inventory.pools.filter(isPoolDown);
  const storages = storagesById(inventory);
  const isBlocked = (node: string, storage: Storage | undefined) =>
    storage?.inactiveOn?.includes(node) ||
    (storage?.kind === 'zfs' && downPools.some((pool) => pool.node === node && pool.name === storage.pool));
  return inventory.guests.filter(
    (guest) =>
      !guest.isStopped &&
      !guest.halted &&
      guest.haState !== 'error' &&
      guest.haState !== 'recovery' &&
      !offline.has(guest.node) &&
      !guest.storages.some((id) => isBlocked(guest.node, storages.get(id))),
  );
}
