/** The cluster's side of a join: adds the new node to corosync.conf. */

import type { ConfiguredNode } from '#simulator/quorum/config-types.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Resume, ShellContext, Wait } from '../../types.ts';
import { type Links, nodesOf, withNode } from './cluster-config.ts';
import { logClusterNotice, requireClusterConf, requireQuorum, writeClusterConf } from './cluster-files.ts';
import { changeNodeList } from './conf-lock.ts';

export interface JoinRequest {
  readonly name: string;
  readonly links: Links;
  /** Used as link 0 when no link was given. */
  readonly fallbackAddress: string;
  readonly nodeId?: number;
  readonly votes?: number;
  readonly isForced: boolean;
}

function linksOfCluster(nodes: readonly ConfiguredNode[]): number[] {
  return [...new Set(nodes.flatMap((node) => Object.keys(node.addresses).map(Number)))].sort((a, b) => a - b);
}

function requireSameLinks(links: Links, expected: readonly number[]): void {
  for (const number of expected) {
    if (links[number] === undefined) {
      fail(`corosync: link ${number} exists in cluster config but wasn't specified for new node`);
    }
  }
  for (const number of Object.keys(links).map(Number)) {
    if (!expected.includes(number)) {
      fail(`corosync: link ${number} specified for new node doesn't exist in cluster config`);
    }
  }
}

function requireFreeAddresses(links: Links, nodes: readonly ConfiguredNode[], name: string): void {
  for (const [number, { address }] of Object.entries(links)) {
    const holder = nodes.find((node) => node.name !== name && node.addresses[Number(number)] === address);
    if (holder === undefined) continue;
    fail(`corosync: address '${address}' already used on link ring${number}_addr by node '${holder.name}'`);
  }
}

/** `--force` overwrites a node's entry, but never changes its id or its votes. */
function requireOverwritable(known: ConfiguredNode, request: JoinRequest): void {
  const { nodeId = known.nodeId, votes = known.votes, isForced } = request;
  if (!isForced || nodeId !== known.nodeId || votes !== known.votes)
    fail(`can't add existing node '${known.name}'`);
}

function* addToConf(
  ctx: ShellContext,
  host: string,
  request: JoinRequest,
  print?: (text: string) => void,
): Generator<Wait, string, Resume> {
  const conf = requireClusterConf(ctx, host);
  const nodes = nodesOf(conf);
  if (nodes.length === 0) fail('invalid corosync.conf');
  const clusterLinks = linksOfCluster(nodes);
  const isFallback = Object.keys(request.links).length === 0;
  if (isFallback && clusterLinks.length > 1) {
    fail(
      'no links given but multiple links found on other nodes, fallback only supported on single-link clusters',
    );
  }
  const links = isFallback ? { 0: { address: request.fallbackAddress } } : request.links;
  requireSameLinks(links, clusterLinks);
  requireFreeAddresses(links, nodes, request.name);
  const known = nodes.find((node) => node.name === request.name);
  if (known) {
    requireOverwritable(known, request);
    print?.(`forcing overwrite of configured node '${known.name}'\n`);
  }
  const { nodeId, votes } = known ?? request;
  logClusterNotice(ctx, host, 'pvedaemon', `adding node ${request.name} to cluster`);
  const updated = withNode(conf, { name: request.name, links, nodeId, votes });
  yield* writeClusterConf(ctx, host, updated);
  return updated;
}

/**
 * Adds the node and returns the new corosync.conf. `print` gets the messages that the API does not pass on.
 * @throws PveError with the reason why the cluster rejects it
 */
export function* addNodeToCluster(
  ctx: ShellContext,
  host: string,
  request: JoinRequest,
  print?: (text: string) => void,
): Generator<Wait, string, Resume> {
  requireQuorum(ctx, host);
  return yield* changeNodeList({ ctx, host }, () => addToConf(ctx, host, request, print));
}
