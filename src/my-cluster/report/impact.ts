/** Computes each failure's impact on quorum, nodes, networks and storage. Equivalent failures are simulated once. */
import type { Fault } from '#simulator/hardware/types.ts';
import type { Cluster } from '../assumptions.ts';
import { type Cable, cablesOf } from '../simulated-copy/cabling.ts';
import { networkFaults, nodeFaults } from '../simulated-copy/faults.ts';
import { type FaultOutcome, type LeanCopy, leanCopy } from '../simulated-copy/lean.ts';
import { networksOf } from '../simulated-copy/networks.ts';
import { cablesDown } from './failures.ts';
import { poolImpact } from './pool-impact.ts';
import { quorumImpact } from './quorum-impact.ts';
import { storageImpact } from './storage-impact.ts';
import type { Failure, Impact } from './types.ts';

/** The first node that is equivalent to this one for quorum and HA. */
function firstEquivalentNode(
  { inventory, assumptions }: Cluster,
  { armed, master }: LeanCopy,
  name: string,
): string {
  const online = inventory.nodes.filter(({ isOffline }) => !isOffline);
  const breaksTies = assumptions.hasQdevice || inventory.autoTieBreaker;
  const lowestId = breaksTies ? Math.min(...online.map(({ id }) => id)) : undefined;
  const kinds = new Map(
    online.map((node) => [
      node.name,
      [
        node.votes,
        armed.includes(node.name),
        node.name === master,
        node.id === lowestId,
        node.lacksQdevice,
        node.deadLinks,
      ].join(),
    ]),
  );
  return online.find((node) => kinds.get(node.name) === kinds.get(name))?.name ?? name;
}

/**
 * Returns a function that simulates faults on the cluster's copy. A node's faults are applied to the first
 * equivalent node, and the names are swapped back.
 */
function faultSimulatorFor(cluster: Cluster, copy: LeanCopy) {
  return (faults: readonly Fault[], node = ''): FaultOutcome => {
    const first = firstEquivalentNode(cluster, copy, node);
    const swap = (name: string) => {
      if (name === node) return first;
      return name === first ? node : name;
    };
    const swapped = faults.map((fault) => ('host' in fault ? { ...fault, host: swap(fault.host) } : fault));
    const aftermath = copy.outcomeOf(swapped);
    return {
      ...aftermath,
      partitions: aftermath.partitions.map((each) => ({ ...each, nodes: each.nodes.map(swap) })),
      fenced: aftermath.fenced.map(swap),
    };
  };
}

/**
 * Returns the nodes whose guests lose their network when the cables in `down` fail. The affected bridges are listed
 * only if the node has others that keep working.
 */
function cutOffOf(cables: readonly Cable[], down: readonly Cable[]): Impact['cutOff'] {
  const servesGuests = ({ isLan, bridges }: Cable) => isLan || bridges.length > 0;
  const lost = down.filter(servesGuests);
  return [...new Set(lost.map(({ node }) => node))].map((node) => {
    const own = cables.filter((cable) => cable.node === node && servesGuests(cable));
    const ownLost = own.filter((cable) => lost.includes(cable));
    return ownLost.length === own.length
      ? { node }
      : { node, bridges: ownLost.flatMap(({ bridges }) => bridges) };
  });
}

/**
 * Whether a network failure leaves the decision to a QDevice whose node it cuts off or fences. The copy simulates the
 * QDevice as a separate machine, so its result does not apply.
 */
function hitsHostedQdevice(
  { inventory: { nodes, qdeviceNode }, assumptions }: Cluster,
  down: readonly Cable[],
  { partitions, fenced }: FaultOutcome,
): boolean {
  if (!assumptions.hasQdevice || qdeviceNode === undefined || partitions.length < 2) return false;
  if (partitions.some((each) => 2 * each.nodes.length > nodes.length + 1)) return false;
  return (
    fenced.includes(qdeviceNode) ||
    down.some(({ node, reachesQdevice }) => reachesQdevice && node === qdeviceNode)
  );
}

/** One impact for each failure, in the same order. */
export function* impactsOf(cluster: Cluster, failures: readonly Failure[]): Generator<Impact> {
  const { inventory } = cluster;
  const copy = leanCopy(cluster);
  const aftermathOf = faultSimulatorFor(cluster, copy);
  const present = aftermathOf([]);
  const cables = cablesOf(cluster);
  const voting = networksOf(cluster).filter(({ link, hasQdevice }) => link !== undefined || hasQdevice);
  const online = inventory.nodes.filter(({ isOffline }) => !isOffline).map(({ name }) => name);
  for (const failure of failures) {
    const { kind, node = '' } = failure;
    const down = cablesDown(cables, failure);
    const faults: Fault[] =
      kind === 'node' || kind === 'qdevice' ? nodeFaults(cluster, node) : networkFaults(voting, down);
    const aftermath = aftermathOf(faults, node);
    const { quorum: simulated, withoutQuorum } = quorumImpact(cluster, present, aftermath);
    const quorum = hitsHostedQdevice(cluster, down, aftermath) ? 'unknown' : simulated;
    const fenced = online.filter((name) => aftermath.fenced.includes(name));
    const onlineDown = down.filter((cable) => online.includes(cable.node));
    yield {
      quorum,
      isSplitBrain: aftermath.partitions.filter(({ isQuorate }) => isQuorate).length > 1 || undefined,
      withoutQuorum,
      fenced,
      wasMaster: kind === 'node' && node === copy.master && node === inventory.master,
      pools: poolImpact(inventory, failure),
      cutOff: cutOffOf(cables, onlineDown),
      storages: storageImpact(cluster, failure, onlineDown, quorum === 'holds' ? fenced : []),
      failoverS: aftermath.failoverS,
    };
  }
}
