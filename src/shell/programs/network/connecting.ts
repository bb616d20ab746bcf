/** Simulates failing connections to network services that do not exist. */
import { resolveName } from '#simulator/os/network/names.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { checkReachability } from './reach.ts';

/** The kernel's neighbour lookup timeout, and a client's connection timeout. */
const NO_ROUTE_MS = 3100;
const SILENCE_MS = 10_000;

/**
 * How a connection failed: the host is up but rejects it (`refused`), there is no route (`unreachable`), or it times
 * out (`silent`).
 */
export type ConnectFailure = 'refused' | 'unreachable' | 'silent';

/** Attempts a connection and returns how it failed, after the delay that a real client would see. */
export function* connectTo({ ctx, host }: Process, address: string): Generator<Wait, ConnectFailure, Resume> {
  const { kind } = checkReachability(ctx.world, host, address);
  if (kind === 'answers') return 'refused';
  const isSilent = kind === 'silent';
  yield { for: 'time', ms: isSilent ? SILENCE_MS : NO_ROUTE_MS };
  return isSilent ? 'silent' : 'unreachable';
}

const REASONS: Readonly<Record<ConnectFailure, string>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  silent: 'Connection timed out',
};

/** Returns the error of Perl's LWP for a failed connection: `500 Can't connect to nas:8007 (No route to host)`. */
export function* webFailure(process: Process, server: string, port: string): Generator<Wait, string, Resume> {
  const address = resolveName(process.ctx.world, process.host, server);
  const why =
    address === undefined ? 'Name or service not known' : REASONS[yield* connectTo(process, address)];
  return `500 Can't connect to ${server}:${port} (${why})`;
}
