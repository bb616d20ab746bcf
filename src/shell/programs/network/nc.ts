/** `nc -z`: tests whether a port is open. The messages are those of netcat-traditional, which Debian installs. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { parseIpv4 } from '#simulator/hardware/ipv4.ts';
import { nameOfAddress, resolveName } from '#simulator/os/network/names.ts';
import { COST, chargeWork } from '../../limits.ts';
import { NotSimulated } from '../../not-simulated.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { declareOptions, type Options, parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { wholeWords } from '../system/whole-words.ts';
import { listenersOf } from './listeners.ts';
import { checkReachability } from './reach.ts';

/** The result and duration of one connection attempt. `error` is empty when the port is open. */
interface Probe {
  readonly error: string;
  readonly ms: number;
}

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** The saved state of a scan. `done` counts the ports already scanned; `probe` is the attempt in progress. */
    nc: {
      readonly address: string;
      readonly name: string;
      done: number;
      probe: Probe | null;
      exitCode: number;
    };
  }
}

const OPTIONS = declareOptions('-n', '-u', '-v', '-w=', '-z');
const SERVICES: Readonly<Record<number, string>> = {
  22: 'ssh',
  25: 'smtp',
  53: 'domain',
  80: 'http',
  111: 'sunrpc',
  443: 'https',
  2049: 'nfs',
};
const REFUSED = 'Connection refused';
const TIMED_OUT = 'Connection timed out';
const NO_ROUTE_MS = 3070;
const TCP_TIMEOUT_MS = 134_000;
/** Time to wait for an error after a UDP packet, unless `-w` is given. */
const UDP_WAIT_MS = 5000;

/** An error that nc prints before it exits with status 1. */
class Refusal extends Error {}

/**
 * Whether a service on `server` listens on the address and port.
 * @throws NotSimulated for the ports of rpcbind, Postfix and Ceph, which a real node has open
 */
function isOpen(
  { ctx: { world } }: Process,
  server: string,
  address: string,
  port: number,
  isUdp: boolean,
): boolean {
  const isListening = listenersOf(world, server).some(
    (listener) =>
      listener.port === port &&
      listener.protocol === (isUdp ? 'udp' : 'tcp') &&
      ['*', '0.0.0.0', address].includes(listener.address),
  );
  if (isListening || world.hardware.hosts[server]?.role !== 'pve') return isListening;
  const isCeph = port === 3300 || port === 6789 || (port >= 6800 && port <= 7568);
  const isMail = port === 25 && address.startsWith('127.');
  if (port === 111 || (!isUdp && (isMail || (isCeph && cephClusterOf(world, server)))))
    throw new NotSimulated(`to port ${port}`);
  return false;
}

/**
 * Tries to connect to one port. A UDP port counts as open unless an error comes back, so a dropped packet looks like
 * success.
 */
function probePort(process: Process, address: string, port: number, options: Options): Probe {
  const isUdp = options.has('u');
  const waitMs = Number.parseInt(options.value('w') ?? '0', 10) * 1000;
  const reachability = checkReachability(process.ctx.world, process.host, address);
  if (reachability.kind === 'no-route') return { error: 'Network is unreachable', ms: 0 };
  if (reachability.kind === 'answers') {
    const error = isOpen(process, reachability.host, address, port, isUdp) ? '' : REFUSED;
    return { error, ms: (isUdp && waitMs) || 2 * reachability.oneWayMs };
  }
  if (isUdp) return { error: '', ms: waitMs || UDP_WAIT_MS };
  const probe =
    reachability.kind === 'silent'
      ? { error: TIMED_OUT, ms: TCP_TIMEOUT_MS }
      : { error: 'No route to host', ms: NO_ROUTE_MS };
  return waitMs > 0 && waitMs < probe.ms ? { error: TIMED_OUT, ms: waitMs } : probe;
}

/** Parses a port number, service name or range. Ranges are scanned in descending order. */
function portsOf(word: string): number[] {
  const [low = 0, high = low] = word.split('-', 2).map((text) => {
    const port = Number.parseInt(Object.entries(SERVICES).find(([, name]) => name === text)?.[0] ?? text, 10);
    if (!(port > 0 && port < 65_536)) throw new Refusal(`invalid port ${text}`);
    return port;
  });
  const count = Math.max(1, high - low + 1);
  chargeWork(count * COST.step, 'too many ports for one command');
  return Array.from({ length: count }, (_, index) => low + count - 1 - index);
}

function lookUp({ ctx: { world }, host, err }: Process, typed: string, options: Options) {
  const isNumeric = parseIpv4(typed) !== undefined;
  if (options.has('n') && !isNumeric) throw new Refusal(`Can't parse ${typed} as an IP address`);
  const address = resolveName(world, host, typed);
  if (address === undefined) throw new Refusal(`${typed}: forward host lookup failed: Unknown host`);
  const known = options.has('n') ? undefined : nameOfAddress(world, host, address);
  if (known === undefined && options.has('v') && !options.has('n'))
    err(
      `${isNumeric ? `${address}: inverse host lookup failed` : `Warning: inverse host lookup failed for ${address}`}: Unknown host\n`,
    );
  return { address, name: known ?? (isNumeric ? '(UNKNOWN)' : typed) };
}

function* scan(process: Process, options: Options): ProgramRun {
  const [target, ...words] = options.operands;
  const wait = options.value('w');
  if (wait !== undefined && !(Number.parseInt(wait, 10) > 0)) throw new Refusal(`invalid wait-time ${wait}`);
  if (!options.has('z')) throw new NotSimulated('without -z');
  if (target === undefined) throw new Refusal('no destination');
  const ports = words.flatMap(portsOf);
  const hasRange = ports.length > words.length;
  const isVeryVerbose =
    process.args
      .filter((word) => word.startsWith('-'))
      .join('')
      .split('v').length > 2;
  const memory = process.ensureState('nc', () => ({
    kind: 'nc',
    ...lookUp(process, target, options),
    done: 0,
    probe: null,
    exitCode: 0,
  }));
  if (ports.length === 0) throw new Refusal('no port[s] to connect to');
  for (const port of ports.slice(memory.done)) {
    memory.probe ??= probePort(process, memory.address, port, options);
    const { error, ms } = memory.probe;
    if (ms > 0) yield { for: 'time', ms };
    const peer = `${memory.name} [${memory.address}] ${port} (${SERVICES[port] ?? '?'})`;
    if (options.has('v') && (error !== REFUSED || !hasRange || isVeryVerbose))
      process.err(`${peer} ${error ? `: ${error}` : 'open'}\n`);
    Object.assign(memory, { done: memory.done + 1, probe: null, exitCode: error && !hasRange ? 1 : 0 });
  }
  if (isVeryVerbose) process.err(' sent 0, rcvd 0\n');
  return memory.exitCode;
}

export const nc: Program = {
  name: 'nc',
  summary: { de: 'prüfen, ob ein Port erreichbar ist', en: 'check whether a port can be reached' },
  *run(process) {
    const parsed = parseOptions(OPTIONS, process.args, { missing: UNSIMULATED.nc });
    try {
      if (!parsed.ok) throw new Refusal(`nc: ${parsed.message}\nnc -h for help`);
      return yield* scan(process, parsed.options);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      process.err(`${error.message}\n`);
      return 1;
    }
  },
  complete: ({ ctx }) => wholeWords(Object.keys(ctx.world.os)),
};
