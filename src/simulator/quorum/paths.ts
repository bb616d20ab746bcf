/** Determines which corosync processes can currently exchange packets, and over which links. */

import { canReachAddress, findAddress, latencyMs } from '../hardware/reachability.ts';
import { resolveName } from '../os/network/names.ts';
import type { CorosyncProcess, KnetLink } from './state.ts';
import { tokenMs } from './timing.ts';
import type { ConfiguredNode, QuorumWorld } from './types.ts';

/** A running corosync process and its host. */
export interface RunningCorosync {
  readonly host: string;
  readonly process: CorosyncProcess;
}

/** Every corosync that has finished starting, by node id. */
export function runningProcesses(world: QuorumWorld): RunningCorosync[] {
  return Object.entries(world.quorum.corosync)
    .map(([host, process]) => ({ host, process }))
    .filter(({ process }) => process.isReady)
    .sort((a, b) => a.process.nodeId - b.process.nodeId || (a.host < b.host ? -1 : 1));
}

/** The running corosync of a host. */
export function runningCorosyncOn(world: QuorumWorld, host: string): RunningCorosync | undefined {
  const process = world.quorum.corosync[host];
  return process?.isReady ? { host, process } : undefined;
}

/** The node with this id as a process knows it from its configuration. */
export function configuredNode(process: CorosyncProcess, nodeId: number): ConfiguredNode | undefined {
  return process.config.nodes.find((node) => node.nodeId === nodeId);
}

function addressOf(own: RunningCorosync, nodeId: number, link: number): string | undefined {
  return configuredNode(own.process, nodeId)?.addresses[link];
}

/** This node's configured address for a link. */
export function localAddress(own: RunningCorosync, link: number): string | undefined {
  return addressOf(own, own.process.nodeId, link);
}

/** The host a peer's address of this link belongs to. */
export function peerHost(
  world: QuorumWorld,
  own: RunningCorosync,
  nodeId: number,
  link: number,
): string | undefined {
  const address = addressOf(own, nodeId, link);
  return address === undefined ? undefined : findAddress(world, address)?.host;
}

/** Whether the network's latency lets the token visit all nodes within the token timeout. */
function isFastEnough(world: QuorumWorld, { process }: RunningCorosync, network: string): boolean {
  return latencyMs(world, network) * process.config.nodes.length < tokenMs(process.config);
}

/** Whether both processes agree on this link's addresses, and packets get through in both directions. */
function isLinkWorking(world: QuorumWorld, a: RunningCorosync, b: RunningCorosync, link: number): boolean {
  const addressA = addressOf(a, a.process.nodeId, link);
  const addressB = addressOf(a, b.process.nodeId, link);
  if (addressA === undefined || addressB === undefined) return false;
  if (addressOf(b, a.process.nodeId, link) !== addressA) return false;
  if (addressOf(b, b.process.nodeId, link) !== addressB) return false;
  const atA = findAddress(world, addressA);
  const atB = findAddress(world, addressB);
  if (atA?.host !== a.host || atB?.host !== b.host || atA.nic.network !== atB.nic.network) return false;
  const { network } = atA.nic;
  return canReachAddress(world, a.host, addressB) && isFastEnough(world, a, network);
}

/** The numbers of the working links between two processes. There are none if their keys differ. */
export function workingLinks(world: QuorumWorld, a: RunningCorosync, b: RunningCorosync): number[] {
  if (a.process.authkey !== b.process.authkey || a.process.nodeId === b.process.nodeId) return [];
  return a.process.config.linkNumbers.filter((link) => isLinkWorking(world, a, b, link));
}

/** Name of a link in `CorosyncProcess.links`. */
export function linkKey(peerNodeId: number, link: number): string {
  return `${peerNodeId}:${link}`;
}

/** Splits a `linkKey` into the peer's node id and the link number. */
export function parseLinkKey(key: string): { readonly peerNodeId: number; readonly linkNumber: number } {
  const [peerNodeId = 0, linkNumber = 0] = key.split(':').map(Number);
  return { peerNodeId, linkNumber };
}

/** Whether knet sends and accepts data over this link. */
export function isUsable(link: KnetLink | undefined): boolean {
  return link?.isUp === true && link.isOverlooked !== true;
}

/** Whether two processes share a working link that both have detected as up. */
export function areConnected(world: QuorumWorld, a: RunningCorosync, b: RunningCorosync): boolean {
  return workingLinks(world, a, b).some(
    (link) =>
      isUsable(a.process.links[linkKey(b.process.nodeId, link)]) &&
      isUsable(b.process.links[linkKey(a.process.nodeId, link)]),
  );
}

/** A snapshot of the running processes and their connectivity. */
export interface Connections {
  readonly all: readonly RunningCorosync[];
  /** Whether two processes can exchange packets. Both must be elements of `all`. */
  readonly connected: (a: RunningCorosync, b: RunningCorosync) => boolean;
}

/** Creates a snapshot that caches the result for each pair. Do not keep it across changes to the World. */
export function connectionsOf(world: QuorumWorld): Connections {
  const all = runningProcesses(world);
  const known = new Map<RunningCorosync, Map<RunningCorosync, boolean>>(all.map((own) => [own, new Map()]));
  const connected = (a: RunningCorosync, b: RunningCorosync): boolean => {
    const isKnown = known.get(a)?.get(b);
    if (isKnown !== undefined) return isKnown;
    const isConnected = areConnected(world, a, b);
    known.get(a)?.set(b, isConnected);
    known.get(b)?.set(a, isConnected);
    return isConnected;
  };
  return { all, connected };
}

/** The host that the configured qnetd address or name resolves to. It need not be reachable. */
export function qnetdHost(world: QuorumWorld, host: string, address: string): string | undefined {
  const resolved = resolveName(world, host, address);
  return resolved === undefined ? undefined : findAddress(world, resolved)?.host;
}

export function canReachQnetd(world: QuorumWorld, host: string, address: string): boolean {
  const resolved = resolveName(world, host, address);
  return resolved !== undefined && canReachAddress(world, host, resolved);
}
