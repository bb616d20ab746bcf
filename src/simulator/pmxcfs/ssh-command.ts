/** The SSH command with which Proxmox VE calls another node (`PVE::SSHInfo`), and its errors. */

import type { Context } from '../kernel/types.ts';
import { hostKeys, isSshListening } from '../os/network/sshd.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { canReachNode, nodeAddress } from './host-address.ts';
import { logRefusedKeys, logUntrustedHost } from './ssh-attempt.ts';
import {
  acceptsKey,
  changedKeyWarning,
  globalKnownHosts,
  keyFileText,
  offeredMethods,
  USER_KNOWN_HOSTS,
  verifyHostKey,
} from './ssh-trust.ts';
import type { PmxcfsWorld } from './types.ts';

/** The path of the file in which a node publishes its host key (since Proxmox VE 8.2), if it exists. */
function pinnedKeyFile(world: PmxcfsWorld, host: string, node: string): string | undefined {
  const path = `/etc/pve/nodes/${node}/ssh_known_hosts`;
  return isPveAtLeast(world.os[host], '8.2') && keyFileText(world, host, path) !== undefined
    ? path
    : undefined;
}

/** The SSH command line for logging in to `node`, as it appears in logs. */
export function sshCommand(
  world: PmxcfsWorld,
  host: string,
  node: string,
  address = nodeAddress(world, host, node),
): string {
  const keys = pinnedKeyFile(world, host, node);
  const pinned = keys ? ` -o 'UserKnownHostsFile=${keys}' -o 'GlobalKnownHostsFile=none'` : '';
  return `/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=${node}'${pinned} root@${address}`;
}

/**
 * Attempts the login of `sshCommand`. On failure, returns the command's error output; a refused login is also logged
 * on the other node.
 */
export function sshFailure<W extends PmxcfsWorld>(
  ctx: Context<W>,
  host: string,
  node: string,
): string | undefined {
  const { world } = ctx;
  const address = nodeAddress(world, host, node);
  const connect = `ssh: connect to host ${address} port 22`;
  if (!canReachNode(world, host, node)) return `${connect}: No route to host`;
  if (!isSshListening(world, node, address)) return `${connect}: Connection refused`;
  if (hostKeys(world, node).length === 0) return `Connection reset by ${address} port 22`;
  const pinned = pinnedKeyFile(world, host, node);
  const verdict = verifyHostKey(
    world,
    host,
    node,
    node,
    pinned ? [pinned] : [USER_KNOWN_HOSTS, globalKnownHosts(world, host)],
  );
  const route = { client: host, server: node, address };
  if (verdict !== 'known') {
    logUntrustedHost(ctx, route);
    const warning = verdict === 'unknown' ? [] : changedKeyWarning(node, verdict);
    return [...warning, 'Host key verification failed.'].join('\n');
  }
  if (acceptsKey(world, host, node)) return undefined;
  logRefusedKeys(ctx, route).giveUp();
  return `root@${address}: Permission denied (${offeredMethods(world, node).join()}).`;
}
