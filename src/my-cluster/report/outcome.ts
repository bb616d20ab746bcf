/** Builds a row of the failure table: the outcome of one failure for each guest. */
import type { Guest } from '../inventory.ts';
import { isRead } from '../topics.ts';
import { type ReportContext, storagesIn } from './context.ts';
import { networkObstacle, type Obstacle, storageObstacle, worstOf } from './obstacles.ts';
import { hasOnlyCopy, recoverGuests } from './recovery.ts';
import { hasUnknownStorage } from './running.ts';
import type { Failure, Impact, Outcome, Row } from './types.ts';

function poolObstacle(
  context: ReportContext,
  { node }: Failure,
  impact: Impact,
  guest: Guest,
): Obstacle | undefined {
  const hit = impact.pools.filter(({ state }) => state !== 'ONLINE' && state !== 'DEGRADED');
  if (node !== guest.node || hit.length === 0) return undefined;
  const storages = storagesIn(context, guest.storages);
  const isRoot = (name: string) =>
    context.inventory.pools.some((pool) => pool.node === node && pool.name === name && pool.isRoot);
  return worstOf(
    hit.map(({ name, state }) => {
      const own = storages.find(({ kind, pool }) => kind === 'zfs' && pool === name);
      if (state === 'UNKNOWN') return (!!own || isRoot(name)) && { kind: 'unknown', doubt: 'layout' };
      if (own)
        return {
          kind: 'down',
          reason: 'poolLost',
          storage: own.id,
          isOnlyCopy: hasOnlyCopy(context, guest) || undefined,
        };
      if (isRoot(name)) return { kind: 'unknown', doubt: 'rootPool' };
      if (hasUnknownStorage(guest)) return { kind: 'unknown', doubt: 'storage' };
      // A directory storage may be on any pool.
      return storages.some(({ type }) => type === 'dir') && { kind: 'unknown', doubt: 'otherDisk' };
    }),
  );
}

/**
 * Returns a doubt if it is unknown whether the node is fenced. A node without quorum is reset only if its watchdog is
 * armed, and only `ha-manager status` shows that for certain.
 */
function fencingDoubt(context: ReportContext, impact: Impact, node: string): Obstacle | undefined {
  const { inventory, listsHaResources } = context;
  if (impact.quorum !== 'unknown' && !impact.withoutQuorum.includes(node)) return undefined;
  const managed = inventory.guests.filter(({ isHa }) => isHa);
  const isArmed = managed.some((guest) => guest.node === node && !guest.isStopped && !guest.isNodeAssumed);
  const isUnseen = !isRead(inventory, 'haStatus') && (!listsHaResources || managed.length > 0);
  if (impact.quorum === 'unknown')
    return isArmed || isUnseen || inventory.master === node
      ? { kind: 'unknown', doubt: 'quorum' }
      : undefined;
  return isUnseen && !(isArmed && impact.fenced.includes(node))
    ? { kind: 'unknown', doubt: 'ha' }
    : undefined;
}

/** Whether the guest may be on Ceph: the paste shows Ceph but not the storage configuration. */
function mayBeOnCeph({ inventory }: ReportContext, { kind, isBonded }: Failure, guest: Guest): boolean {
  const canHitCeph = kind !== 'disk' && kind !== 'qdevice' && kind !== 'storage' && !isBonded;
  return (
    canHitCeph && inventory.ceph !== undefined && !isRead(inventory, 'storages') && hasUnknownStorage(guest)
  );
}

/** The outcome for a guest whose node keeps running. */
function outcomeInPlace(
  context: ReportContext,
  failure: Failure,
  impact: Impact,
  guest: Guest,
): Outcome | undefined {
  const obstacle = worstOf([
    poolObstacle(context, failure, impact, guest),
    storageObstacle(impact, guest, guest.node),
    networkObstacle(impact, guest, guest.node),
    mayBeOnCeph(context, failure, guest) && { kind: 'unknown', doubt: 'storage' },
  ]);
  const pauses = impact.storages
    .filter(
      ({ id, nodes, state }) =>
        state === 'paused' && nodes.includes(guest.node) && guest.storages.includes(id),
    )
    .map(({ pauseS = 0 }) => pauseS);
  return obstacle ?? (pauses.length > 0 ? { kind: 'paused', downtimeS: Math.max(...pauses) } : undefined);
}

export function rowOf(context: ReportContext, failure: Failure, impact: Impact): Row {
  const { guests, nodes } = context.inventory;
  const failed = failure.kind === 'node' ? failure.node : undefined;
  const doubts = new Map(
    nodes.map(({ name }) => [name, name === failed ? undefined : fencingDoubt(context, impact, name)]),
  );
  const lostNodes = new Set([...(failed === undefined ? [] : [failed]), ...impact.fenced]);
  const recovered = lostNodes.size > 0 ? recoverGuests(context, failure, impact, lostNodes) : undefined;
  const affected = new Set([
    ...lostNodes,
    ...impact.withoutQuorum,
    ...impact.cutOff.map(({ node }) => node),
    ...impact.storages.flatMap((storage) => (storage.state === 'paused' ? [] : storage.nodes)),
    ...(impact.pools.some(({ state }) => state !== 'ONLINE' && state !== 'DEGRADED') ? [failure.node] : []),
  ]);
  const outcomeOf = (guest: Guest): Outcome | undefined => {
    if (!context.running.has(guest)) return recovered?.get(guest);
    const isSomewhere = nodes.some(({ name }) => !affected.has(name)) || failed !== undefined;
    if (guest.isNodeAssumed && affected.size > 0 && isSomewhere) return { kind: 'unknown', doubt: 'node' };
    return doubts.get(guest.node) ?? recovered?.get(guest) ?? outcomeInPlace(context, failure, impact, guest);
  };
  return {
    failure,
    impact,
    guests: guests.flatMap((guest) => {
      const outcome = outcomeOf(guest);
      return outcome ? [{ id: guest.id, outcome }] : [];
    }),
    unseen: nodes
      .filter((node) => affected.has(node.name) && !node.isOffline && !isRead(node, 'guests'))
      .map(({ name }) => name),
  };
}
