/**
 * Selects the network and encryption for migration and replication traffic. `datacenter.cfg` applies unless the
 * request overrides it.
 */

import { canReachAddress } from '../hardware/reachability.ts';
import type { Context } from '../kernel/types.ts';
import { isPveAtLeast } from '../os/version-order.ts';
import { hasQuorum } from '../pmxcfs/cluster-status.ts';
import { type Connection, connectTo } from '../pmxcfs/connection.ts';
import { datacenterConfig } from '../pmxcfs/datacenter.ts';
import { nameLookupError, nodeAddress } from '../pmxcfs/host-address.ts';
import { sshCommand, sshFailure } from '../pmxcfs/ssh-command.ts';
import type { PmxcfsWorld } from '../pmxcfs/types.ts';
import { DATACENTER_OPTIONS } from '../settings/datacenter-options.ts';
import { readProperties } from '../settings/property-string.ts';
import { isOn } from '../settings/values.ts';
import type { ReplicationRun } from './types.ts';

/** The network settings for a transfer to another node. */
export interface Traffic {
  /** The target's address. */
  readonly address: string;
  /** Whether the address is in a network that was configured for this traffic. */
  readonly isDedicated: boolean;
  readonly isInsecure: boolean;
  /** The configured network in CIDR notation, if any. */
  readonly network?: string;
}

interface Route {
  readonly host: string;
  readonly target: string;
  readonly network?: string;
  readonly isInsecure?: boolean;
}

function bitsOf(address: string): number {
  return address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
}

/** Does an IPv4 address belong to a network such as `10.10.10.0/24`? */
function isInNetwork(address: string, network: string): boolean {
  const [start = '', length = '32'] = network.split('/');
  const size = 2 ** (32 - Number(length));
  return Math.floor(bitsOf(address) / size) === Math.floor(bitsOf(start) / size);
}

/** The address of a host in a network; undefined where it has none. */
export function addressIn(world: PmxcfsWorld, host: string, network: string): string | undefined {
  const addresses = world.hardware.hosts[host]?.nics.map(({ address }) => address) ?? [];
  return addresses.find((address) => address !== undefined && isInNetwork(address, network));
}

/** Resolves the address and encryption for traffic between two nodes. */
export function trafficOf(
  world: PmxcfsWorld,
  { host, target, network, isInsecure }: Route,
  purpose: 'migration' | 'replication' = 'migration',
): Traffic {
  const config = datacenterConfig(world, host);
  const own = isPveAtLeast(world.os[host], '9') ? config[purpose] : undefined;
  const options = readProperties(
    own ?? config.migration ?? (isOn(config.migration_unsecure) ? 'insecure' : ''),
    DATACENTER_OPTIONS.migration.format,
  );
  const wanted = network ?? options.network;
  const dedicated = wanted === undefined ? undefined : addressIn(world, target, wanted);
  return {
    address: dedicated ?? nodeAddress(world, host, target),
    isDedicated: dedicated !== undefined,
    ...(wanted === undefined ? {} : { network: wanted }),
    isInsecure: isInsecure ?? options.type === 'insecure',
  };
}

/** The error of `pvecm mtunnel` on a node that has no address in the network. */
export function missingAddressText(network: string): string {
  return `could not get migration ip: no IP address configured on local node for network '${network}'`;
}

/**
 * Asks the target over SSH for its address in the chosen network (`get_ssh_info`). On failure, returns the error and
 * what the command printed. That output bypasses the migration's and the replication job's own logging.
 */
export function addressLookupFailure<W extends PmxcfsWorld>(
  ctx: Context<W>,
  { host, target }: Route,
  { network, isDedicated }: Traffic,
): { readonly error: string; readonly output: readonly string[] } | undefined {
  const unknown = nameLookupError(ctx.world, host, target);
  if (unknown) return { error: unknown, output: [] };
  if (network === undefined) return undefined;
  const refused = sshFailure(ctx, host, target);
  if (refused === undefined && !hasQuorum(ctx.world, target))
    return { error: `failed to get ip for node '${target}' in network '${network}'`, output: [] };
  if (refused === undefined && isDedicated) return undefined;
  const command = `${sshCommand(ctx.world, host, target)} pvecm mtunnel -migration_network ${network} -get_migration_ip`;
  const output = (refused ?? missingAddressText(network)).split('\n');
  return { error: `command '${command}' failed: exit code 255`, output };
}

/** Why the chosen network cannot be used; undefined when it can, or when none is chosen. */
export function networkFailure(
  world: PmxcfsWorld,
  host: string,
  { address, isDedicated }: Traffic,
): string | undefined {
  return isDedicated && !canReachAddress(world, host, address)
    ? `ssh: connect to host ${address} port 22: No route to host`
    : undefined;
}

/** Opens the connection that carries the data. */
export function connectVia(
  world: PmxcfsWorld,
  target: string,
  { address, isDedicated }: Traffic,
): Connection {
  return { ...connectTo(world, target), ...(isDedicated ? { dedicatedAddress: address } : {}) };
}

export function replicationTraffic(world: PmxcfsWorld, { host, job }: ReplicationRun): Traffic {
  return trafficOf(world, { host, target: job.target }, 'replication');
}
