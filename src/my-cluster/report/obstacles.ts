/** Finds the obstacles that keep a guest from starting or being reachable on another node. */

import { LEFTOVER_LOCKS } from '#simulator/ha/leftover-locks.ts';
import type { Guest, Node, Storage } from '../inventory.ts';
import { isRead } from '../topics.ts';
import { type ReportContext, storagesIn } from './context.ts';
import { qemuTooOld } from './releases.ts';
import { areJobsKnown, hasData, hasUnknownStorage, isPoolDown } from './running.ts';
import {
  deadUplinks,
  hasUnclearNetwork,
  lacksCpus,
  unconnectedNetwork,
  unpluggedBridge,
} from './suitability.ts';
import type { Impact, Outcome } from './types.ts';

export type Obstacle = Extract<Outcome, { kind: 'down' | 'unknown' }>;

/** Returns the most serious obstacle: the first that is certain (`down`), or else the first doubt (`unknown`). */
export function worstOf(obstacles: readonly (Obstacle | false | undefined)[]): Obstacle | undefined {
  const found = obstacles.filter((each) => !!each);
  return found.find(({ kind }) => kind === 'down') ?? found[0];
}

/** The obstacle caused by the failure's impact on the guest's shared or local storage on this node. */
export function storageObstacle({ storages }: Impact, guest: Guest, node: string): Obstacle | undefined {
  const hit = storages.filter(({ nodes, state }) => state !== 'paused' && nodes.includes(node));
  if (hit.length > 0 && hasUnknownStorage(guest)) return { kind: 'unknown', doubt: 'storage' };
  return worstOf(
    hit
      .filter(({ id }) => guest.storages.includes(id))
      .map(({ id: storage, state }) =>
        state === 'unknown'
          ? { kind: 'unknown', doubt: 'storageState', storage }
          : { kind: 'down', reason: 'storage', storage, isOnlyCopy: state === 'lost' || undefined },
      ),
  );
}

/**
 * Returns an obstacle if the failure cuts the guest's network on this node. A guest whose bridges are unknown is
 * assumed to use the affected one.
 */
export function networkObstacle({ cutOff }: Impact, guest: Guest, node: string): Obstacle | undefined {
  const isCutOff = cutOff.some(
    (each) =>
      each.node === node &&
      (guest.bridges?.some((bridge) => each.bridges?.includes(bridge) ?? true) ?? each.bridges?.length !== 0),
  );
  return isCutOff ? { kind: 'down', reason: 'unreachable' } : undefined;
}

function isUnavailable({ inventory }: ReportContext, storage: Storage, node: Node): boolean {
  if (storage.isDisabled || storage.inactiveOn?.includes(node.name)) return true;
  if (storage.nodes && !storage.nodes.includes(node.name)) return true;
  if (storage.kind !== 'zfs') return false;
  const pool = inventory.pools.find((each) => each.node === node.name && each.name === storage.pool);
  return pool ? isPoolDown(pool) : isRead(node, 'pools');
}

function diskObstacle(
  context: ReportContext,
  guest: Guest,
  storage: Storage,
  node: Node,
): Obstacle | undefined {
  const missing = { kind: 'down', reason: 'noDisk', storage: storage.id } as const;
  if (storage.kind === 'local') return missing;
  if (storage.kind === 'zfs') {
    const replica = guest.replicas.find((each) => each.node === node.name);
    if (!replica && !areJobsKnown(context.inventory, guest)) return { kind: 'unknown', doubt: 'replication' };
    if (!replica || !hasData(replica)) return missing;
  }
  if (isUnavailable(context, storage, node))
    return { kind: 'down', reason: 'noStorage', storage: storage.id };
  // LVM allocates whole disks in advance, so guests do not need its free space.
  const isFull =
    storage.type !== 'lvm' && storage.usage?.some((each) => each.freeMib === 0 && each.node === node.name);
  const isUnplugged = deadUplinks(node).some(({ storages }) => storages.includes(storage.id));
  return isFull || isUnplugged ? { kind: 'unknown', doubt: 'storageState', storage: storage.id } : undefined;
}

function configObstacles(context: ReportContext, guest: Guest, node: Node): (Obstacle | false)[] {
  const home = context.nodes.get(guest.node);
  // Ignore bridges that the guest's current node does not list either; they are defined elsewhere, such as in the
  // SDN.
  const bridge = guest.bridges?.find(
    (each) => home?.bridges?.includes(each) && node.bridges?.includes(each) === false,
  );
  const oldQemu = qemuTooOld(guest, node, context.inventory.nodes);
  const cutOff = unpluggedBridge(guest, node) ?? unconnectedNetwork(guest, node, context.inventory.nodes);
  return [
    ...storagesIn(context, guest.fileStorages)
      .filter((storage) => isUnavailable(context, storage, node))
      .map(({ id }): Obstacle => ({ kind: 'down', reason: 'noStorage', storage: id })),
    ...(guest.ties ?? []).map(
      (tie): Obstacle =>
        tie.kind === 'pci' || tie.kind === 'unreplicated'
          ? { kind: 'down', reason: 'tie', tie }
          : { kind: 'unknown', doubt: 'tie', tie },
    ),
    guest.lock !== undefined && !LEFTOVER_LOCKS.includes(guest.lock) && { kind: 'down', reason: 'locked' },
    bridge !== undefined && { kind: 'down', reason: 'noBridge', bridge },
    guest.type === 'vm' &&
      guest.memoryMib > (node.memoryMib ?? guest.memoryMib) && { kind: 'down', reason: 'noMemory' },
    lacksCpus(guest, node) && { kind: 'down', reason: 'noCpu' },
    oldQemu === 'certain' && { kind: 'down', reason: 'noMachine' },
    oldQemu === 'possible' && { kind: 'unknown', doubt: 'machine' },
    cutOff !== undefined && { kind: 'down', reason: 'unreachable', bridge: cutOff },
    context.unclear.has(guest.id) && { kind: 'unknown', doubt: 'config' },
    hasUnclearNetwork(guest, node, context.unclearNetworks) && { kind: 'unknown', doubt: 'network' },
  ];
}

export function obstacleOn(
  context: ReportContext,
  impact: Impact,
  guest: Guest,
  name: string,
): Obstacle | undefined {
  const node = context.nodes.get(name);
  if (!node) return { kind: 'unknown', doubt: 'node' };
  const storages = storagesIn(context, guest.storages);
  const isStorageUnclear = hasUnknownStorage(guest) || context.unclear.has('storages');
  const obstacle = worstOf([
    isStorageUnclear && { kind: 'unknown', doubt: 'storage' },
    ...(isStorageUnclear ? [] : storages.map((storage) => diskObstacle(context, guest, storage, node))),
    storageObstacle(impact, guest, name),
    ...configObstacles(context, guest, node),
    node.lrm === 'stopped' && { kind: 'down', reason: 'noLrm' },
    node.lrm === 'unknown' && { kind: 'unknown', doubt: 'ha' },
    networkObstacle(impact, guest, name),
  ]);
  return obstacle && { ...obstacle, node: name };
}
