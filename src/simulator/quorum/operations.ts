/** Administrative commands for a running corosync: set votes, reload the configuration and kill a node. */

import type { Context } from '../kernel/types.ts';
import { reportIgnored } from '../os/unit-reports.ts';
import { failUnit } from '../os/units.ts';
import type { ConfigRefusal } from './config-check.ts';
import { checkConfig, VALIDATION_ERROR_LOCATION, votequorumError } from './config-check.ts';
import { ignoredCorosyncSettings } from './config-keys.ts';
import type { CorosyncConfig } from './config-types.ts';
import type { AddressChange } from './events.ts';
import { reportBestLinks } from './links.ts';
import { connectionsOf, type RunningCorosync, runningCorosyncOn } from './paths.ts';
import { recheckConnectivity } from './process.ts';
import { isRingIntact } from './rings.ts';
import { broadcastVoteInfo, publishQuorum, reachableMembers } from './sync.ts';
import type { QuorumWorld } from './types.ts';
import { rereadVoteSettings } from './vote-settings.ts';
import { calculateQuorum, ownNode, setExpected, totalVotes } from './votequorum.ts';

export type SetExpectedVotesResult = { readonly ok: true } | { readonly ok: false; readonly error: string };

const KILLED_STATUS = 255;
const RELOAD_RETRY_MS = 500;

function setExpectedOnMembers(ctx: Context<QuorumWorld>, own: RunningCorosync, expectedVotes: number): void {
  for (const member of reachableMembers(ctx.world, own)) {
    const { votequorum: vq, pid } = member.process;
    setExpected(vq, expectedVotes);
    const data = { pid, expectedVotes: ownNode(vq).expectedVotes, quorum: vq.quorum };
    ctx.emit('quorum.expected-votes', data, member.host);
    publishQuorum(ctx, member);
  }
}

/**
 * `corosync-quorumtool -e`: all members of this node's partition expect `votes` from now on, until they restart.
 * Refused when that is less than the votes present, or when it would take quorum away from a quorate partition.
 * The error is the name corosync's library gives it.
 */
export function setExpectedVotes(
  ctx: Context<QuorumWorld>,
  host: string,
  votes: number,
): SetExpectedVotesResult {
  const own = runningCorosyncOn(ctx.world, host);
  if (!own) return { ok: false, error: 'CS_ERR_LIBRARY' };
  const vq = own.process.votequorum;
  const total = totalVotes(vq);
  const needed = calculateQuorum(vq, true, votes);
  if (votes < total || (vq.isQuorate && needed > total)) return { ok: false, error: 'CS_ERR_INVALID_PARAM' };
  setExpectedOnMembers(ctx, own, votes);
  return { ok: true };
}

/**
 * Sets the cmap key `quorum.device.votes` on one node, until the next reload or restart. A changed value makes
 * votequorum reread all its settings, which also undoes `setExpectedVotes`. Other members keep a higher value.
 */
export function setDeviceVotes(ctx: Context<QuorumWorld>, host: string, votes: number): void {
  const own = runningCorosyncOn(ctx.world, host);
  const device = own?.process.config.device;
  if (!own || !device || device.votes === votes) return;
  const { process } = own;
  process.config = { ...process.config, device: { ...device, votes } };
  const hasNewExpected = rereadVoteSettings(process.votequorum, process.config);
  const { expectedVotes } = ownNode(process.votequorum);
  broadcastVoteInfo(ctx, own);
  if (hasNewExpected) setExpectedOnMembers(ctx, own, expectedVotes);
}

/** Addresses of links in use that the new configuration would change. */
function changedAddresses(before: CorosyncConfig, after: CorosyncConfig): AddressChange[] {
  return before.linkNumbers.flatMap((link) =>
    before.nodes.flatMap(({ nodeId, addresses }) => {
      const from = addresses[link];
      const to = after.nodes.find((node) => node.nodeId === nodeId)?.addresses[link];
      return from && to && from !== to ? [{ link, from, to }] : [];
    }),
  );
}

function refusalText({ isParserError, place, error }: ConfigRefusal): string {
  if (isParserError) return `Unable to reload config file: ${error}`;
  return `${place === VALIDATION_ERROR_LOCATION ? 'Configuration is not valid' : 'Cannot configure new interface definitions'}: ${error}`;
}

const LINK_IN_USE =
  'Cannot configure new interface definitions: To reconfigure an interface it must be deleted and recreated. A working interface needs to be available to corosync at all times';

function reread(
  ctx: Context<QuorumWorld>,
  { host, process }: RunningCorosync,
  requestedBy: number,
): { readonly hasNewExpected: boolean } | undefined {
  const { pid } = process;
  const refuse = (error: string, changes: readonly AddressChange[] = []) => {
    ctx.emit('quorum.reload-refused', { pid, requestedBy, error, changes }, host);
    return undefined;
  };
  const check = checkConfig(ctx.world, host);
  if (!check.ok) return refuse(refusalText(check));
  const { config } = check;
  const changes = changedAddresses(process.config, config);
  if (changes.length > 0) return refuse(LINK_IN_USE, changes);
  const error = votequorumError(config);
  if (error !== undefined) return refuse(`Unable to reload config file: ${error}`);
  const before = process.config;
  process.config = { ...config, clusterName: before.clusterName };
  process.authkey = check.authkey;
  const isRenamed = config.clusterName !== before.clusterName;
  ctx.emit('quorum.reloaded', { pid, requestedBy, configVersion: config.configVersion, isRenamed }, host);
  reportIgnored(ctx, host, 'corosync', ignoredCorosyncSettings(check.root));
  reportBestLinks(ctx, { host, process }, before);
  return { hasNewExpected: rereadVoteSettings(process.votequorum, config) };
}

/**
 * `corosync-cfgtool -R`: every member of this node's partition rereads its own /etc/corosync/corosync.conf. Returns
 * false if corosync is not running here or rejects the file.
 */
export function reloadConfig(ctx: Context<QuorumWorld>, host: string): boolean {
  const own = runningCorosyncOn(ctx.world, host);
  if (!own) return false;
  const { all, connected } = connectionsOf(ctx.world);
  if (!all.some((node) => node.host === host && isRingIntact(node, all, connected))) {
    // The request travels with the token, so it waits until there is a working ring again.
    ctx.schedule(RELOAD_RETRY_MS, 'quorum.reload', { host, pid: own.process.pid });
    return true;
  }
  const members = reachableMembers(ctx.world, own);
  const changes = members.map((member) => ({ member, change: reread(ctx, member, own.process.nodeId) }));
  const wanted = changes.flatMap(({ member, change }) =>
    change?.hasNewExpected
      ? [{ member, expectedVotes: ownNode(member.process.votequorum).expectedVotes }]
      : [],
  );
  for (const { member, change } of changes) if (change) broadcastVoteInfo(ctx, member);
  for (const { member, expectedVotes } of wanted) setExpectedOnMembers(ctx, member, expectedVotes);
  recheckConnectivity(ctx, 'network');
  return changes.some(({ member, change }) => member.host === host && change !== undefined);
}

/** `corosync-cfgtool -k`: makes a member's corosync exit with an error. Returns false if there is no such member. */
export function killNode(ctx: Context<QuorumWorld>, host: string, nodeId: number): boolean {
  const own = runningCorosyncOn(ctx.world, host);
  const victim = own && reachableMembers(ctx.world, own).find((member) => member.process.nodeId === nodeId);
  if (!victim) return false;
  failUnit(ctx, victim.host, 'corosync', 'exit-code', KILLED_STATUS);
  return true;
}
