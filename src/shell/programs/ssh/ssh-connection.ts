/** Opens an SSH connection: TCP connect, host key check, then key or password authentication. */

import { localText } from '#simulator/os/files/config-files.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import { resolveName } from '#simulator/os/network/names.ts';
import { hostKeys, isSshListening } from '#simulator/os/network/sshd.ts';
import { logRefusedKeys, logUntrustedHost, type SshRoute } from '#simulator/pmxcfs/ssh-attempt.ts';
import { acceptsKey, offeredMethods, permitsRoot } from '#simulator/pmxcfs/ssh-trust.ts';
import { printIgnored } from '../../ignored-settings.ts';
import type { ProgramStateOf } from '../../program-state.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { checkReachability } from '../network/reach.ts';
import type { Options } from '../options.ts';
import { checkHostKey, type Destination } from './ssh-host-key.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** A connection attempt that will fail: the reason, and the delay until the failure. */
    'ssh-in-vain': { readonly reason: string; readonly ms: number };
  }
}

/** Exit code of ssh's own failures; anything else is the remote command's. */
export const SSH_FAILURE_EXIT = 255;
const NO_ROUTE_MS = 3_070;
const TCP_TIMEOUT_MS = 134_000;
const HANDSHAKE_MS = 180;
const WRONG_PASSWORD_MS = 2_100;
const TRIES = 3;

/** Settings of `-o` that take effect, or that change nothing the simulator shows. */
const SETTINGS =
  /^(batchmode|connecttimeout|stricthostkeychecking|hostkeyalias|(user|global)knownhostsfile|(pubkey|password)authentication|preferredauthentications|identityfile|identitiesonly|user|port|serveralive\w+|tcpkeepalive|compression|checkhostip|escapechar|forward(agent|x11))$/i;

type Connection = { readonly host: string; readonly address: string } | { readonly error: string };

function refusal(call: Destination, reason: string): Connection {
  return { error: `ssh: connect to host ${call.name} port ${call.port}: ${reason}` };
}

function* failAfterDelay(
  process: Process,
  call: Destination,
  { reason, ms }: Omit<ProgramStateOf<'ssh-in-vain'>, 'kind'>,
): Generator<Wait, Connection, Resume> {
  process.ensureState('ssh-in-vain', () => ({ kind: 'ssh-in-vain', reason, ms }));
  yield { for: 'time', ms };
  return refusal(call, reason);
}

/** Connects to the SSH port. Returns the remote host or an error message. */
function* connect(process: Process, call: Destination): Generator<Wait, Connection, Resume> {
  const { world } = process.ctx;
  const saved = process.savedState('ssh-in-vain');
  if (saved) return yield* failAfterDelay(process, call, saved);
  const address = resolveName(world, process.host, call.name);
  if (address === undefined) {
    return { error: `ssh: Could not resolve hostname ${call.name}: Name or service not known` };
  }
  const reachability = checkReachability(world, process.host, address);
  if (reachability.kind === 'no-route') return refusal(call, 'Network is unreachable');
  if (reachability.kind === 'unreachable')
    return yield* failAfterDelay(process, call, { reason: 'No route to host', ms: NO_ROUTE_MS });
  if (reachability.kind === 'silent') {
    const timeoutS = Number(call.options.get('connecttimeout'));
    const ms = timeoutS > 0 ? timeoutS * 1000 : TCP_TIMEOUT_MS;
    return yield* failAfterDelay(process, call, { reason: 'Connection timed out', ms });
  }
  yield { for: 'time', ms: HANDSHAKE_MS + 4 * reachability.oneWayMs };
  if (!isSshListening(world, reachability.host, address, call.port))
    return refusal(call, 'Connection refused');
  return hostKeys(world, reachability.host).length > 0
    ? { host: reachability.host, address }
    : { error: `Connection reset by ${address} port ${call.port}` };
}

/** The methods that the server offers and the client's options allow. */
function usableMethods({ ctx }: Process, { options }: Destination, server: string) {
  const isOff = {
    publickey: options.get('pubkeyauthentication') === 'no',
    password: options.get('passwordauthentication') === 'no' || options.get('batchmode') === 'yes',
  };
  return offeredMethods(ctx.world, server).filter(
    (method) => !isOff[method] && (options.get('preferredauthentications') ?? method).includes(method),
  );
}

/** Tries public key authentication, then up to three passwords. */
function* authenticate(
  process: Process,
  call: Destination,
  route: SshRoute,
): Generator<Wait, boolean, Resume> {
  const {
    ctx: { world },
    host,
  } = process;
  const { server } = route;
  const methods = usableMethods(process, call, server);
  const identity = call.options.get('identityfile');
  const identities =
    identity === undefined ? undefined : [normalise(identity.replace(/^~/, '/root'), process.cwd)];
  const isRoot = call.user === 'root';
  if (isRoot && methods.includes('publickey') && acceptsKey(world, host, server, identities)) return true;
  const log = logRefusedKeys(process.ctx, route, call.user, methods.includes('publickey') ? identities : []);
  const password =
    isRoot && permitsRoot(world, host, server, 'password') ? world.os[server]?.rootPassword : undefined;
  if (methods.includes('password')) {
    for (let attempt = 1; attempt <= TRIES; attempt++) {
      const typed = yield* process.ask(`${call.user}@${call.name}'s password: `, true);
      if (typed === null) break;
      if (typed === password) return true;
      yield { for: 'time', ms: WRONG_PASSWORD_MS };
      log.wrongPassword();
      if (attempt < TRIES) process.err('Permission denied, please try again.\n');
    }
  }
  log.giveUp();
  process.err(`${call.user}@${call.name}: Permission denied (${offeredMethods(world, server).join()}).\n`);
  return false;
}

/**
 * Parses a destination such as `root@PMX2` and the connection options. The user defaults to `-o User`, then to
 * `defaultUser`.
 */
export function readDestination(
  text: string,
  port: string | undefined,
  given: Options,
  defaultUser = 'root',
): Destination {
  const at = text.lastIndexOf('@');
  const settings = given.values('option').flatMap((setting): [string, string][] => {
    const match = /^(\w+)[= ]\s*(.*)$/.exec(setting);

    return match ? [[(match[1] ?? '').toLowerCase(), match[2] ?? '']] : [];
  });
  const options = new Map(settings);
  const identity = given.value('identity');
  if (identity !== undefined) options.set('identityfile', identity);
  if (given.has('B')) options.set('batchmode', 'yes');
  return {
    user: at < 0 ? (options.get('user') ?? defaultUser) : text.slice(0, at),
    name: text.slice(at + 1).toLowerCase(),
    port: Number(port ?? options.get('port') ?? '22'),
    options,
  };
}

/** Connects and authenticates, and returns the remote host. Prints the error and returns undefined on failure. */
export function* openConnection(
  process: Process,
  destination: Destination,
): Generator<Wait, string | undefined, Resume> {
  const connection = yield* connect(process, destination);
  printIgnored(
    process,
    [...destination.options.keys()].flatMap((name) => (SETTINGS.test(name) ? [] : `ssh -o ${name}`)),
  );
  if (localText(process.ctx.world, process.host, '/root/.ssh/config'))
    printIgnored(process, ['/root/.ssh/config']);
  if ('error' in connection) {
    process.err(`${connection.error}\n`);
    return undefined;
  }
  const route = { client: process.host, server: connection.host, address: connection.address };
  if (!(yield* checkHostKey(process, destination, connection.host))) {
    logUntrustedHost(process.ctx, route);
    process.err('Host key verification failed.\n');
    return undefined;
  }
  return (yield* authenticate(process, destination, route)) ? connection.host : undefined;
}
