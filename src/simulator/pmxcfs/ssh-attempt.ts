/** Logs failed SSH login attempts on the server. */
import { isOnLink } from '../hardware/ipv4.ts';
import type { Context } from '../kernel/types.ts';
import type { LoginRefusal, SshClient } from '../os/events.ts';
import { localText } from '../os/files/config-files.ts';
import { accessListRefusal, findAuthorizedKey, offeredMethods } from './ssh-trust.ts';
import type { PmxcfsWorld } from './types.ts';

export interface SshRoute {
  readonly client: string;
  readonly server: string;
  /** The server's address that the client connects to. */
  readonly address: string;
}

const FIRST_CLIENT_PORT = 32_768;
const CLIENT_PORTS = 14_116;
const PORT_STRIDE = 7919;

/**
 * Describes a new connection. Port and pid are derived from the event count, so that logging does not affect the rest
 * of the simulation.
 */
function newSshClient(world: PmxcfsWorld, server: string, user: string, address: string): SshClient {
  const count = world.kernel.nextEventSeq;
  const port = FIRST_CLIENT_PORT + 2 * ((count * PORT_STRIDE) % CLIENT_PORTS);
  return { user, address, port, pid: (world.os[server]?.nextPid ?? 0) + count };
}

function logRefusals<W extends PmxcfsWorld>(
  ctx: Context<W>,
  server: string,
  client: SshClient,
  refusals: readonly LoginRefusal[],
): void {
  if (refusals.length > 0) ctx.emit('os.login-refused', { client, refusals }, server);
}

function clientAddress(world: PmxcfsWorld, { client, server, address }: SshRoute): string {
  if (client === server) return address;
  const nics = world.hardware.hosts[client]?.nics ?? [];
  return (nics.find((nic) => isOnLink(nic, address)) ?? nics[0])?.address ?? '';
}

function userRefusal(
  world: PmxcfsWorld,
  { client, server }: SshRoute,
  user: string,
): LoginRefusal | undefined {
  if (user === 'root') return accessListRefusal(world, client, server);
  const accounts = (localText(world, server, '/etc/passwd') ?? '').split('\n');
  return accounts.some((line) => line.startsWith(`${user}:`)) ? undefined : { rule: 'unknown-user' };
}

/**
 * The reasons that sshd logs for refusing the client's keys. A key that is simply not authorised is not logged at the
 * default log level.
 */
function keyRefusals(
  world: PmxcfsWorld,
  { client, server }: SshRoute,
  identities?: readonly string[],
): LoginRefusal[] {
  if (!offeredMethods(world, server).includes('publickey')) return [];
  const { isFound, unsafePaths } = findAuthorizedKey(world, client, server, identities);
  if (isFound) return [{ rule: 'root-not-permitted' }];
  const files = world.os[server]?.files;
  return unsafePaths.map((path) => ({
    rule: 'bad-modes',
    path,
    isDirectory: files?.[path]?.kind === 'directory',
  }));
}

/** Logs that the client disconnected because it does not trust the host key. */
export function logUntrustedHost<W extends PmxcfsWorld>(ctx: Context<W>, route: SshRoute): void {
  const client = newSshClient(ctx.world, route.server, '', clientAddress(ctx.world, route));
  logRefusals(ctx, route.server, client, [{ rule: 'closed' }]);
}

/** Logs why no key was accepted, and returns the functions that log what the client does next. */
export function logRefusedKeys<W extends PmxcfsWorld>(
  ctx: Context<W>,
  route: SshRoute,
  user = 'root',
  identities?: readonly string[],
): { readonly wrongPassword: () => void; readonly giveUp: () => void } {
  const { world } = ctx;
  const client = newSshClient(world, route.server, user, clientAddress(world, route));
  const log = (...refusals: LoginRefusal[]) => logRefusals(ctx, route.server, client, refusals);
  const invalid = userRefusal(world, route, user);
  if (invalid) log(invalid);
  else if (user === 'root') log(...keyRefusals(world, route, identities));
  return {
    wrongPassword: () => log({ rule: 'wrong-password', isInvalidUser: invalid !== undefined }),
    giveUp: () => log({ rule: 'closed', as: invalid ? 'invalid' : 'authenticating' }),
  };
}
