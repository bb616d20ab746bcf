/**
 * Plays each pair of faults and both orders of their repair, with each set of safeguards, and compares the game's losses
 * with a ledger of the disks. The game reads ZFS labels and job states; the ledger reads only moves and events.
 * `ALL_GAMES=1` also plays the games that mirror others or repeat their states.
 */
import { expect, it } from 'vitest';
import { newestDataMs } from '#course/models/faults/copies.ts';
import { brokenParts, NODES, partOf, partsIn } from '#course/models/shop-game/game.ts';
import { afterMove, newSession } from '#course/models/shop-game/play.ts';
import { createShellEngine } from '#course/three-architectures/start.ts';
import { masterOf } from '#simulator/experiments/failover.ts';
import { cloneWorld } from '#simulator/kernel/simulation.ts';
import { obstacleOf } from '#simulator/story/outages.ts';
import { mirrorsAnother, PLAYS_ALL, SETS, TWINS } from './equivalents.ts';

/** The failover in the tour's figure, whose failed node is not the HA master. */
const QUICK_FAILOVER_S = 175;
const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

/** For each node, the orders on each of its disks: `null` for a new disk outside the pool. A broken disk has no entry. */
function firstLedger(without) {
  const disks = (orders) => (without.includes('mirror') ? { 1: orders } : { 1: orders, 2: orders });
  const copied = without.includes('replication') ? [] : upTo(5);
  return { disks: { PMX1: disks(upTo(8)), PMX2: disks(copied) }, sent: {}, count: 8 };
}

const ordersOn = ({ disks }, node): number[] => Object.values<number[]>(disks[node]).find(Boolean) ?? [];

function write({ disks }, node, orders, toNewDisks = false) {
  for (const bay in disks[node]) if (disks[node][bay] || toNewDisks) disks[node][bay] = orders;
}

function book(ledger, { type, host, data }) {
  if (type === 'order') write(ledger, host, [...ordersOn(ledger, host), ++ledger.count]);
  if (type === 'replication.started') ledger.sent[host] = ordersOn(ledger, host);
  if (type === 'replication.ended' && !data.error) write(ledger, data.target, ledger.sent[host]);
  if (type === 'zfs.pool-created') write(ledger, host, [], true);
  if (type === 'zfs.scan-finished') write(ledger, host, ordersOn(ledger, host), true);
}

/** The game decides only which shop a customer goes to. */
const salesIn = (snapshots) =>
  snapshots.slice(1).flatMap(({ confirmedMs, nodes }, at) => {
    if (confirmedMs.length === snapshots[at].confirmedMs.length) return [];
    const host = NODES.find((node) => nodes[node].orders.includes(confirmedMs.length));
    return { type: 'order', atMs: confirmedMs.at(-1), host };
  });

/** Whether a disk at rest really contains a write from the time of the ledger's newest order on it. */
function isOnDisk(world, node, orderMs?: number) {
  if (orderMs === undefined || world.guests.running[node]?.[100]) return true;
  return newestDataMs(world, node, '100') >= orderMs - 1000;
}

function expectTruth({ engine, game, round }, ledger) {
  const { end, reason, note, closedS } = round;
  const held = NODES.flatMap((node) => ordersOn(ledger, node));
  const open = NODES.filter((node) => end.nodes[node].shop === 'open');
  const inShop = open.flatMap((node) => ordersOn(ledger, node));
  const shown = {
    lost: end.lost,
    missing: open.length > 0 ? end.missing : [],
    orders: NODES.map((node) => end.nodes[node].orders),
    needsBackup: note === 'onlyBackup',
    blamesMaster: note === 'master',
    isUnexplained: reason === 'starting',
    areOnDisk: NODES.every((node) =>
      isOnDisk(engine.world, node, end.confirmedMs[ordersOn(ledger, node).at(-1) - 1]),
    ),
  };
  const truth = {
    lost: upTo(ledger.count).filter((order) => !held.includes(order)),
    missing: upTo(ledger.count).filter(
      (order) => open.length > 0 && held.includes(order) && !inShop.includes(order),
    ),
    orders: NODES.map((node) => ordersOn(ledger, node)),
    needsBackup: held.length === 0,
    blamesMaster: reason === 'failover' && closedS > QUICK_FAILOVER_S + 30,
    isUnexplained: false,
    areOnDisk: true,
  };
  if (JSON.stringify(shown) !== JSON.stringify(truth)) expect.soft(shown, game.moves.join()).toEqual(truth);
}

/** Plays the move on a copy, so that games share the rounds with which they begin. */
function step(before, move) {
  const world = cloneWorld(before.session.engine.world, ['events', 'output']);
  const known = world.events.length;
  const session = afterMove({ ...before.session, engine: createShellEngine(world) }, move);
  const ledger = structuredClone(before.ledger);
  const { kind, node, number } = partOf(move);
  if (kind === 'disk' && number in ledger.disks[node]) delete ledger.disks[node][number];
  else if (kind === 'disk') ledger.disks[node][number] = null;
  const events = [...world.events.slice(known), ...salesIn(session.round.snapshots)];
  for (const event of events.sort((a, b) => a.atMs - b.atMs)) book(ledger, event);
  expectTruth(session, ledger);
  return { session, ledger };
}

function isNeeded(without, first, second) {
  // With a bond, the simulator gets the same inputs as without one unless a LAN cable is cut.
  if (PLAYS_ALL) return without.includes('bond') || `${first}${second}`.includes('lan');
  if (mirrorsAnother(first, second)) return false;
  // The simulator has no bond and never learns of one cut cable, so all other games are also played without the bond.
  return without.includes('bond') || (second.startsWith('lan') && second in TWINS);
}

/** What decides how a repair goes, apart from the time and the orders' numbers. */
function stateOf({ session: { engine, game, round }, ledger }) {
  const { nodes, owner, missing, lost } = round.end;
  const ofNode = (node) => [
    nodes[node].state,
    nodes[node].shop,
    Object.values<number[]>(ledger.disks[node]).map((orders) => orders && orders.length > 0),
    ledger.count - ordersOn(ledger, node).length > 5,
  ];
  const cluster = [masterOf(engine.world), obstacleOf(engine.world, '100').kind, owner, NODES.map(ofNode)];
  return JSON.stringify([brokenParts(game).toSorted(), cluster, missing.length > 0, lost.length > 0]);
}

function repairInEachOrder(played, seen: Set<string>) {
  const state = stateOf(played);
  if (seen.has(state) && !PLAYS_ALL) return;
  seen.add(state);
  for (const part of brokenParts(played.session.game)) repairInEachOrder(step(played, part), seen);
}

it.each(SETS.map((without) => [without]))(
  'loses just the orders that no disk holds, without %j',
  (without) => {
    const start = { session: newSession({ without, moves: [] }), ledger: firstLedger(without) };
    const parts = partsIn({ without });
    const seen = new Set<string>();
    for (const first of parts) {
      const seconds = parts.filter((second) => second !== first && isNeeded(without, first, second));
      const one = seconds.length > 0 && step(start, first);
      for (const second of seconds) repairInEachOrder(step(one, second), seen);
    }
  },
);
