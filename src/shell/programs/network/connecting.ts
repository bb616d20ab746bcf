/** What becomes of a client's connection to a server in the network that has no service for it. */
import { resolveName } from '../../../simulator/os/network/names.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { reach } from './reach.ts';

/** How long the kernel looks for a neighbour, and how long a client waits for an answer that never comes. */
const NO_ROUTE_MS = 3100;
const SILENCE_MS = 10_000;

/** `refused`: the host is there. */
export type Outcome = 'refused' | 'unreachable' | 'silent';

/** Tries to connect to an address; the outcome comes when a client would know it. */
export function* connectTo({ ctx, host }: Process, address: string): Generator<Wait, Outcome, Resume> {
  const { kind } = reach(ctx.world, host, address);
  if (kind === 'answers') return 'refused';
  const isSilent = kind === 'silent';
  yield { for: 'time', ms: isSilent ? SILENCE_MS : NO_ROUTE_MS };
  return isSilent ? 'silent' : 'unreachable';
}

const REASONS: Readonly<Record<Outcome, string>> = {
  refused: 'Connection refused',
  unreachable: 'No route to host',
  silent: 'Connection timed out',
};

/** Why a web server does not answer, as Perl's LWP words it: `500 Can't connect to nas:8007 (No route to host)`. */
export function* webFailure(process: Process, server: string, port: string): Generator<Wait, string, Resume> {
  const address = resolveName(process.ctx.world, process.host, server);
  const why =
    address === undefined ? 'Name or service not known' : REASONS[yield* connectTo(process, address)];
  return `500 Can't connect to ${server}:${port} (${why})`;
}
