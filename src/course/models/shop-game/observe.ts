/** Watches the simulated cluster as the shop's customers would, and keeps track of where their orders are. */
import type { ShellWorld } from '#shell/types.ts';
import { isReachedByClients } from '#simulator/guests/client-reach.ts';
import { findGuest } from '#simulator/guests/config.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { guestStates, targetId } from '#simulator/replication/state.ts';
import { GUEST } from '../../three-architectures/start.ts';
import { poolDisksOf, START_MS } from './cluster.ts';
import { NODES, type NodeName } from './game.ts';
import { CUSTOMER_S, type NodeView, otherNode, type Snapshot } from './rounds.ts';

const CUSTOMER_MS = CUSTOMER_S * 1000;
/** A customer comes in the middle of each interval. */
const ARRIVAL_MS = CUSTOMER_MS / 2;
/** When each of the eight orders before the first move was confirmed. */
const FIRST_ORDERS_MS = [8, 7, 6, 5, 4, 3, 2, 1].map((ago) => START_MS - ago * CUSTOMER_MS + ARRIVAL_MS);

/** Whether the node's watchdog has reset it, and it has not finished booting. */
function isResetting({ os, events }: ShellWorld, node: NodeName): boolean {
  if (os[node]?.boot === 'up') return false;
  const last = events.findLast(
    ({ host, type }) => host === node && (type === 'ha.watchdog-expired' || type === 'os.booted'),
  );
  return last?.type === 'ha.watchdog-expired';
}

function stateOf(world: ShellWorld, node: NodeName): NodeView['state'] {
  if (isResetting(world, node)) return 'fenced';
  if (world.hardware.hosts[node]?.power === 'off') return 'off';
  return world.os[node]?.boot !== 'up' || isWritable(world, node) ? 'on' : 'blocked';
}

function shopOn(world: ShellWorld, node: NodeName, owner: NodeName): NodeView['shop'] {
  const guest = world.guests.running[node]?.[GUEST];
  if (!guest) return node === owner ? 'stopped' : undefined;
  if (guest.phase === 'up' && !guest.isHanging && isReachedByClients(world, node)) return 'open';
  return guest.phase === 'up' || guest.isHanging ? 'stuck' : 'booting';
}

const orderNumbers = (confirmedMs: readonly number[]): number[] => confirmedMs.map((_, at) => at + 1);

/** What a node's disks hold. A replication run replaces that with what the other node had at its start. */
function dataOn(world: ShellWorld, node: NodeName, { nodes, confirmedMs }: Snapshot) {
  const source = otherNode(node);
  const lastSyncS = guestStates(world, source, GUEST)[targetId({ target: node })]?.last_sync ?? 0;
  const syncedMs = Math.max(nodes[node].syncedMs, lastSyncS * 1000 - world.kernel.startEpochMs);
  if (poolDisksOf(world, node).length === 0) return { syncedMs, orders: [] };
  if (syncedMs === nodes[node].syncedMs) return { syncedMs, orders: nodes[node].orders };
  return {
    syncedMs,
    orders: nodes[source].orders.filter((order) => (confirmedMs[order - 1] ?? 0) <= syncedMs),
  };
}

const BEFORE_START: Snapshot = {
  nodes: {
    PMX1: { state: 'on', syncedMs: 0, orders: orderNumbers(FIRST_ORDERS_MS) },
    PMX2: { state: 'on', syncedMs: 0, orders: [] },
  },
  owner: 'PMX1',
  confirmedMs: FIRST_ORDERS_MS,
  turnedAway: 0,
  missing: [],
  lost: [],
};

/** Takes the next snapshot. Call it every `SAMPLE_S`, as the World's time passes. */
export function observe(world: ShellWorld, before = BEFORE_START): Snapshot {
  // A node without quorum may have an outdated configuration.
  const quorate = NODES.find((node) => isWritable(world, node));
  const ownerName = quorate && findGuest(world, quorate, GUEST)?.node;
  const owner = NODES.find((node) => node === ownerName) ?? before.owner;
  const open = NODES.filter((node) => shopOn(world, node, owner) === 'open');
  const hasCustomer = world.kernel.nowMs % CUSTOMER_MS === ARRIVAL_MS;
  const orderNumber = before.confirmedMs.length + 1;
  // Two open shops take turns.
  const seller = hasCustomer && open.length > 0 ? open[(orderNumber - 1) % open.length] : undefined;
  const confirmedMs = seller ? [...before.confirmedMs, world.kernel.nowMs] : before.confirmedMs;
  const viewOf = (node: NodeName): NodeView => {
    const data = dataOn(world, node, before);
    const orders = node === seller ? [...data.orders, orderNumber] : data.orders;
    return { ...data, orders, state: stateOf(world, node), shop: shopOn(world, node, owner) };
  };
  const nodes = { PMX1: viewOf('PMX1'), PMX2: viewOf('PMX2') };
  const ordersNotOn = (holders: readonly NodeName[]) =>
    orderNumbers(confirmedMs).filter((order) => !holders.some((node) => nodes[node].orders.includes(order)));
  const lost = ordersNotOn(NODES);
  const notInShop = open.length > 0 ? ordersNotOn(open) : before.missing;
  const missing = notInShop.filter((order) => !lost.includes(order));
  const turnedAway = before.turnedAway + Number(hasCustomer && !seller);
  return { nodes, owner, confirmedMs, turnedAway, missing, lost };
}
