/** Works out whether replicas fit on the ZFS pools of their source and target. */
import type { Guest } from '../../inventory.ts';
import { hasData } from '../../report/running.ts';
import { type ClusterIndex, diskStorages, distinct } from '../finding.ts';
import { FILL_LIMIT_PERCENT, type Note } from './plan.ts';

/** A pool on one node. Unknown figures are NaN, which never compares as fitting. */
interface Room {
  readonly node: string;
  readonly pool: string;
  readonly freeGib: number;
  readonly usedShare: number;
  /** The space for replicas that have not been written yet. */
  bookedGib: number;
}

export interface Ledger {
  readonly lookup: ClusterIndex;
  readonly rooms: Map<string, Room>;
}

/** The GiB that a replication adds to each pool. */
export type Demand = ReadonlyMap<Room, number>;

/** Storages on one pool share its free space, while each reports only its own dataset as used. */
function measure({ inventory }: ClusterIndex, node: string, pool: string): Room {
  const usage = inventory.storages
    .filter((storage) => storage.kind === 'zfs' && (storage.pool ?? storage.id) === pool)
    .flatMap((storage) => storage.usage?.find((each) => each.node === node) ?? []);
  const free = usage.length > 0 ? Math.min(...usage.map(({ freeMib }) => freeMib)) : Number.NaN;
  const used = distinct(usage.map(({ totalMib, freeMib }) => totalMib - freeMib)).reduce(
    (sum, mib) => sum + mib,
    0,
  );
  const listed = inventory.pools.find((each) => each.node === node && each.name === pool)?.usedPercent ?? 0;
  return {
    node,
    pool,
    freeGib: free / 1024,
    usedShare: Math.max(used / (used + free), listed / 100),
    bookedGib: 0,
  };
}

function roomOf({ lookup, rooms }: Ledger, node: string, pool: string): Room {
  const key = `${node} ${pool}`;
  const room = rooms.get(key) ?? measure(lookup, node, pool);
  rooms.set(key, room);
  return room;
}

/**
 * The most that the guest's disks need for their first replication to these nodes. A VM's volume may have a
 * `refreservation`, which is sent along. Its snapshot then takes up to its size once more, on both sides.
 */
export function demandOf(ledger: Ledger, guest: Guest, targets: readonly string[]): Demand {
  const demand = new Map<Room, number>();
  for (const { id, kind, pool = id } of diskStorages(ledger.lookup, guest)) {
    if (kind !== 'zfs') continue;
    const gib = guest.diskSizes?.find(({ storage }) => storage === id)?.gib ?? Number.NaN;
    const add = (node: string, copies: number): void => {
      const room = roomOf(ledger, node, pool);
      demand.set(room, (demand.get(room) ?? 0) + copies * gib);
    };
    for (const node of targets) add(node, guest.type === 'vm' ? 2 : 1);
    if (guest.type === 'vm' && !guest.replicas.some(hasData)) add(guest.node, 1);
  }
  return demand;
}

export function book(demand: Demand): void {
  for (const [room, gib] of demand) room.bookedGib += gib;
}

/** Starts with the existing jobs that have not copied anything yet. */
export function openLedger(lookup: ClusterIndex): Ledger {
  const ledger: Ledger = { lookup, rooms: new Map() };
  for (const guest of lookup.inventory.guests) {
    // A job whose status was not read may not have run either.
    const waiting = guest.replicas.filter((replica) => !replica.state || !hasData(replica));
    if (waiting.length > 0)
      book(
        demandOf(
          ledger,
          guest,
          waiting.map(({ node }) => node),
        ),
      );
  }
  return ledger;
}

function percentWith({ usedShare, freeGib, bookedGib }: Room, gib: number): number {
  if (freeGib === 0) return 100;
  return Math.round(100 * (usedShare + ((1 - usedShare) * (bookedGib + gib)) / freeGib));
}

/** The fill level of the node's fullest pool after the replication. Infinite if it is unknown. */
export function percentOn(node: string, demand: Demand): number {
  const percent = Math.max(
    ...[...demand].map(([room, gib]) => (room.node === node ? percentWith(room, gib) : 0)),
  );
  return Number.isNaN(percent) ? Infinity : percent;
}

/** Says why the data is not known to fit. Undefined if it fits. */
export function shortageOf(demand: Demand): Note | undefined {
  for (const [room, gib] of demand) {
    const { node, pool, freeGib, bookedGib } = room;
    const percent = percentWith(room, gib);
    const needed = Math.ceil(bookedGib + gib);
    if (Number.isNaN(percent + needed)) return { code: 'roomUnknown' };
    if (percent < FILL_LIMIT_PERCENT) continue;
    const values = { node, pool, percent, needed, free: Math.floor(freeGib) };
    return { code: needed > 0 ? 'noRoom' : 'targetFull', values };
  }
  return undefined;
}

/** The same for an existing job, whose demand the ledger includes already. */
export function jobShortageOf(ledger: Ledger, guest: Guest, target: string): Note | undefined {
  return shortageOf(new Map([...demandOf(ledger, guest, [target]).keys()].map((room) => [room, 0])));
}
