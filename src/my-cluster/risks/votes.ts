/** Finds risks in the quorum votes and corosync links for the cluster report. */

import { consensusMs, tokenMs } from '#simulator/quorum/timing.ts';
import type { Cluster } from '../assumptions.ts';
import type { Node } from '../inventory.ts';
import type { Row } from '../report/types.ts';
import { isRead } from '../topics.ts';
import type { Finding } from './finding.ts';
import { deadLinkFindings } from './network.ts';

const WATCHDOG_MS = 60_000;

function nodeVotes({ inventory }: Cluster): number {
  return inventory.nodes.reduce((sum, { votes }) => sum + votes, 0);
}

/** Whether quorum was or may have been overridden. No advice may then bring a missing node back. */
export function mayBeOverridden({ inventory: { loweredVotes } }: Cluster): boolean {
  return loweredVotes === 'overridden' || loweredVotes === 'unknown';
}

function overrideFindings({ inventory: { nodes, loweredVotes, lacksQuorum } }: Cluster): Finding[] {
  const code = loweredVotes === 'overridden' ? 'quorumOverridden' : 'maybeOverridden';
  const severity = lacksQuorum ? 'critical' : undefined;
  const absent = nodes.filter(({ isOffline, isAssumed }) => isOffline && !isAssumed);
  return [{ code, severity }, ...absent.map(({ name }): Finding => ({ code, node: name }))];
}

function absentVotes(cluster: Cluster): Finding[] {
  if (mayBeOverridden(cluster)) return overrideFindings(cluster);
  const { nodes, lacksQuorum, missingVotes, isQdeviceSilent } = cluster.inventory;
  const code = lacksQuorum ? 'noQuorum' : 'missingVotes';
  const absent = nodes
    .filter(({ isOffline }) => isOffline)
    .map(
      ({ name: node, isOfflineAssumed }): Finding =>
        isOfflineAssumed && !lacksQuorum ? { code: 'oldLrm', node, isAssumed: true } : { code, node },
    );
  if (isQdeviceSilent || nodes.some(({ lacksQdevice }) => lacksQdevice))
    absent.push({ code, name: 'QDevice' });
  return absent.length === 0 && (lacksQuorum || missingVotes) ? [{ code }] : absent;
}

/** Whether something that carries a Corosync link is already down on the node. */
function hasWeakenedLink({ deadLinks, deadPorts = [], uplinks = [] }: Node): boolean {
  return (
    !!deadLinks ||
    uplinks.some(({ links, ports }) => links.length > 0 && ports.some((port) => deadPorts.includes(port)))
  );
}

/** Finds the nodes without which the others have no majority, even with every vote present. */
function decisiveVotes(cluster: Cluster): Finding[] {
  const { nodes, hasQdevice, isLms, twoNode, autoTieBreaker } = cluster.inventory;
  if (hasQdevice !== cluster.assumptions.hasQdevice || isLms || twoNode || autoTieBreaker) return [];
  const total = nodeVotes(cluster) + (hasQdevice ? 1 : 0);
  // Two votes are a risk of their own.
  if (total === 2) return [];
  return nodes
    .filter(({ votes }) => 2 * votes >= total)
    .map(({ name }) => ({ code: 'decisiveVotes', node: name }));
}

/** Finds timeouts with which a new membership takes longer than the watchdog waits. */
function tokenFindings({ inventory }: Cluster): Finding[] {
  const mayUseHa = inventory.guests.some(({ isHa }) => isHa) || !isRead(inventory, 'haResources');
  const isTooLong = tokenMs(inventory) + consensusMs(inventory) >= WATCHDOG_MS;
  return mayUseHa && isTooLong ? [{ code: 'longToken', severity: 'warning' }] : [];
}

export function voteFindings(cluster: Cluster): Finding[] {
  const { inventory, assumptions } = cluster;
  const findings = absentVotes(cluster);
  const isStandalone = isRead(inventory, 'corosync') && inventory.links === undefined;
  const unidentified = { name: undefined, stoppedService: inventory.stoppedService };
  for (const { name: node, stoppedService: name } of [...inventory.nodes, unidentified])
    if (name && !(name === 'corosync' && isStandalone))
      findings.push({ code: 'clusterServiceDown', node, name });
  if (inventory.hasVotelessQdevice) findings.push({ code: 'votelessQdevice' });
  if (inventory.waitForAll) findings.push({ code: 'waitsForAll' });
  if (inventory.nodes.length === 1) return findings;
  findings.push(...decisiveVotes(cluster), ...tokenFindings(cluster));
  const votes = nodeVotes(cluster);
  if (assumptions.hasQdevice) {
    if (votes % 2 === 1) findings.push({ code: 'oddQdevice', isAssumed: !inventory.hasQdevice });
    if (inventory.qdeviceNode !== undefined)
      findings.push({
        code: 'qdeviceOnNode',
        severity: 'warning',
        node: inventory.qdeviceNode,
        guest: inventory.qdeviceGuest,
      });
  } else if (inventory.twoNode) {
    findings.push({ code: 'twoNode' });
    if (inventory.waitForAll === false) findings.push({ code: 'startsAlone' });
  } else if (inventory.hasQdevice !== undefined && !inventory.autoTieBreaker && votes % 2 === 0) {
    findings.push({ code: votes === 2 ? 'twoVotes' : 'evenVotes', isAssumed: inventory.hasQdevice });
  }
  return findings;
}

/** Returns the findings that explain why a single failure takes down all corosync links. Empty if a link survives. */
function linkCauses({ inventory, assumptions }: Cluster, { failure, impact }: Row): Finding[] {
  const { kind, node, port, links = [] } = failure;
  const takesAll =
    kind === 'sharedSwitch' || (/cable|switch/.test(kind) && links.length >= assumptions.links);
  if (!takesAll) return [];
  const severity = impact.quorum === 'lost' ? 'critical' : 'warning';

  if (assumptions.links === 1)
    return [{ code: 'oneLink', severity, isAssumed: (inventory.links ?? inventory.seenLinks) !== 1 }];
  if (kind === 'cable') return [{ code: 'sharedPort', severity, node, name: port }];
  const shared = inventory.nodes.flatMap(({ name, uplinks = [] }) =>
    uplinks
      .filter((uplink) => uplink.ports.length < 2 && uplink.links.length >= assumptions.links)
      .map((uplink): Finding => ({ code: 'sharedPort', severity, node: name, name: uplink.name })),
  );
  return kind === 'switch' && shared.length > 0 ? shared : [{ code: 'sharedSwitch', severity }];
}

/** Returns at least one finding that explains why nodes lose quorum in this row of the failure table. */
export function quorumCauses(cluster: Cluster, row: Row): Finding[] {
  const { inventory, assumptions } = cluster;
  const dead = /cable|switch/.test(row.failure.kind)
    ? inventory.nodes.filter(hasWeakenedLink).flatMap(deadLinkFindings)
    : [];
  const links = [
    ...dead.map((finding): Finding => ({ ...finding, severity: 'critical' })),
    ...linkCauses(cluster, row),
  ];
  if (links.length > 0) return links;
  const { kind, node } = row.failure;
  if (kind === 'node' && row.impact.quorum === 'holds' && row.impact.fenced.length > 0)
    return [{ code: 'longToken' }];
  const absent = absentVotes(cluster);
  if (absent.length > 0) return absent;
  if (assumptions.hasQdevice && node !== undefined && node === inventory.qdeviceNode)
    return [{ code: 'qdeviceOnNode', node, guest: inventory.qdeviceGuest }];
  if (inventory.nodes.length === 1) return [{ code: 'singleNode', node: inventory.nodes[0]?.name }];
  if (row.impact.quorum !== 'lost') return [{ code: 'outage', node: row.failure.node }];
  if (nodeVotes(cluster) === 2 && !assumptions.hasQdevice)
    return [{ code: 'twoVotes', isAssumed: inventory.hasQdevice !== false }];
  if (row.failure.kind === 'qdevice') return [{ code: 'decisiveVotes', name: 'QDevice' }];
  return [{ code: row.failure.kind === 'node' ? 'decisiveVotes' : 'outage', node: row.failure.node }];
}
