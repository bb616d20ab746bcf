/** Watches the simulated cluster as the shop's customers would, and keeps track of where their orders are. */
import type { World } from '../../../simulator/cluster.ts';
import { answeredSpans } from '../../../simulator/guests/client-reach.ts';
import { findGuest } from '../../../simulator/guests/config.ts';
import { isWritable } from '../../../simulator/pmxcfs/cluster-status.ts';
import { GUEST } from '../../worlds/start.ts';
import { newestDataMs } from '../faults/copies.ts';
import { START_MS } from './cluster.ts';
import { NODES, type NodeName } from './game.ts';
import { CUSTOMER_S, type NodeView, otherNode, type Snapshot } from './rounds.ts';

const CUSTOMER_MS = CUSTOMER_S * 1000;
/** So many orders have come in before the first move. */
const FIRST_ORDERS = 8;

function servingNode(world: World): NodeName | undefined {
  const span = answeredSpans(world, GUEST).at(-1);
  return span?.untilAtMs === undefined ? NODES.find((node) => node === span?.host) : undefined;
}

/** Whether the node's watchdog has reset it, and it has not finished booting. */
function isResetting({ os, events }: World, node: NodeName): boolean {
  if (os[node]?.boot === 'up') return false;
  const last = events.findLast(
    ({ host, type }) => host === node && (type === 'ha.watchdog-expired' || type === 'os.booted'),
  );
  return last?.type === 'ha.watchdog-expired';
}

function stateOf(world: World, node: NodeName): NodeView['state'] {
  if (isResetting(world, node)) return 'fenced';
  if (world.hardware.hosts[node]?.power === 'off') return 'off';
  return world.os[node]?.boot !== 'up' || isWritable(world, node) ? 'on' : 'blocked';
}

function shopOn(world: World, node: NodeName, owner: NodeName): NodeView['shop'] {
  const guest = world.guests.running[node]?.[GUEST];
  if (!guest) return node === owner ? 'stopped' : undefined;
  if (node === servingNode(world)) return 'open';
  return guest.phase === 'up' || guest.isHanging ? 'stuck' : 'booting';
}

/** Returns a function that takes a snapshot. Call it at least twice a minute, as the World's time passes. */
export function observe(world: World): () => Snapshot {
  /** When each order was confirmed. The first has the number 1. */
  const confirmedMs = Array.from(
    { length: FIRST_ORDERS },
    (_, at) => START_MS - (FIRST_ORDERS - at - 0.5) * CUSTOMER_MS,
  );
  const everyOrder = () => confirmedMs.map((_, at) => at + 1);
  const orders: Record<NodeName, readonly number[]> = { PMX1: everyOrder(), PMX2: [] };
  const copiedMs: Record<NodeName, number> = { PMX1: 0, PMX2: 0 };
  let nextCustomerMs = START_MS + CUSTOMER_MS / 2;
  let turnedAway = 0;
  let lost: readonly number[] = [];
  let owner: NodeName = NODES[0];

  /** Data that is newer than anything the node wrote itself has come by replication, and replaces its own. */
  const followReplication = (node: NodeName): void => {
    const wrote = world.guests.answering[GUEST]?.findLast(({ host }) => host === node);
    const ownMs = wrote ? (wrote.untilAtMs ?? world.kernel.nowMs) : 0;
    const newestMs = newestDataMs(world, node, GUEST) ?? 0;
    if (newestMs <= Math.max(ownMs, copiedMs[node])) return;
    copiedMs[node] = newestMs;
    orders[node] = orders[otherNode(node)].filter((order) => (confirmedMs[order - 1] ?? 0) <= newestMs);
  };

  return () => {
    const serving = servingNode(world);
    // A node without quorum may have an outdated configuration.
    const quorate = NODES.find((node) => isWritable(world, node));
    owner = NODES.find((node) => quorate && findGuest(world, quorate, GUEST)?.node === node) ?? owner;
    for (const node of NODES) if (!world.guests.running[node]?.[GUEST]) followReplication(node);
    if (world.kernel.nowMs >= nextCustomerMs) {
      if (serving) orders[serving] = [...orders[serving], confirmedMs.push(nextCustomerMs)];
      else turnedAway++;
      nextCustomerMs += CUSTOMER_MS;
    }
    if (serving) lost = everyOrder().filter((order) => !orders[serving].includes(order));
    const viewOf = (node: NodeName): NodeView => ({
      state: stateOf(world, node),
      shop: shopOn(world, node, owner),
      orders: orders[node],
    });
    return { nodes: { PMX1: viewOf('PMX1'), PMX2: viewOf('PMX2') }, turnedAway, lost };
  };
}
