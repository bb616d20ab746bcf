/** `ssh`: runs a command or a login shell on another host. */

import { resolveName } from '#simulator/os/network/names.ts';
import { recordLogin, recordLogout } from '../../session/logins.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { isAnswering, outgoingNic } from '../network/reach.ts';
import type { ParsedOptions } from '../options.ts';
import { type Options, parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { wholeWords } from '../system/whole-words.ts';
import { openConnection, readDestination, SSH_FAILURE_EXIT } from './ssh-connection.ts';
import type { Destination } from './ssh-host-key.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    /** An established connection: the server and its boot count, which reveals a reboot. */
    ssh: { readonly server: string; readonly bootCount: number };
  }
}

const OPTIONS = [
  { name: 'login', short: 'l', argument: 'required' },
  { name: 'port', short: 'p', argument: 'required' },
  { name: 'option', short: 'o', argument: 'required' },
  { name: 'identity', short: 'i', argument: 'required' },
  { name: 'escape', short: 'e', argument: 'required' },
  { name: 'terminal', short: 't' },
  { name: 'no-terminal', short: 'T' },
  { name: 'quiet', short: 'q' },
  { name: 'ipv4', short: '4' },
  { name: 'agent', short: 'A' },
  { name: 'x11', short: 'X' },
] as const;

const USAGE = `usage: ssh [-4AqTtX] [-i identity_file] [-l login_name] [-o option] [-p port]
           destination [command [argument ...]]
`;

interface SshCall extends Destination {
  readonly command: string;
}

/** Parses the command line. Options, and the `--` that ends them, may also follow the destination. */
function parseArguments(args: readonly string[]): ParsedOptions {
  const parse = (words: readonly string[]) =>
    parseOptions(OPTIONS, words, { stopsAtOperand: true, missing: UNSIMULATED.ssh });
  const first = parse(args);
  const [destination, ...rest] = first.ok ? first.options.operands : [];
  if (destination === undefined || !rest[0]?.startsWith('-')) return first;
  const second = parse(rest);
  if (!second.ok) return second;
  const reordered = args.toSpliced(args.length - rest.length - 1, 1);
  return parse(reordered.toSpliced(reordered.length - second.options.operands.length, 0, destination));
}

function readCall(given: Options): SshCall | undefined {
  const [destination, ...command] = given.operands;
  if (destination === undefined) return undefined;
  const there = readDestination(destination, given.value('port'), given, given.value('login'));
  return { ...there, command: command.join(' ') };
}

/** Returns the client's address as the server sees it. */
function ownAddress({ ctx: { world }, host }: Process, { name }: SshCall): string {
  const address = resolveName(world, host, name) ?? '';
  return (!address.startsWith('127.') && outgoingNic(world, host, address)?.address) || address;
}

/**
 * Runs the remote command or login shell. "Connection closed" is not printed for a broken connection, which has
 * already been reported.
 */
function* useConnection(process: Process, call: SshCall, server: string): ProgramRun {
  const bootCount = process.ctx.world.os[server]?.bootCount ?? 0;
  const memory = process.ensureState('ssh', () => ({ kind: 'ssh', server, bootCount }));
  if (call.command !== '') return yield* process.spawn(server, call.command);
  const exitCode = yield* process.login(server);
  const { world } = process.ctx;
  recordLogout(world, process.session.id, server);
  if (isAnswering(world, server) && world.os[server]?.bootCount === memory.bootCount) {
    process.err(`Connection to ${call.name} closed.\n`);
  }
  return exitCode;
}

export const ssh: Program = {
  name: 'ssh',
  summary: { de: 'sich an einem anderen Host anmelden', en: 'log in to another host' },
  *run(process) {
    const parsed = parseArguments(process.args);
    if (!parsed.ok) {
      const letter = /'(.)'$/.exec(parsed.message)?.[1];
      const reason = parsed.message.includes('requires') ? 'option requires an argument' : 'unknown option';
      process.err(`${reason} -- ${letter ?? '-'}\n${USAGE}`);
      return SSH_FAILURE_EXIT;
    }
    const call = readCall(parsed.options);
    if (!call) {
      process.err(USAGE);
      return SSH_FAILURE_EXIT;
    }
    const saved = process.savedState('ssh');
    if (saved) return yield* useConnection(process, call, saved.server);
    const server = yield* openConnection(process, call);
    if (server === undefined) return SSH_FAILURE_EXIT;
    if (call.command === '')
      recordLogin(process.ctx.world, process.session.id, server, ownAddress(process, call));
    return yield* useConnection(process, call, server);
  },
  complete: (process) => {
    const names = Object.keys(process.ctx.world.os).filter((name) => name !== process.host);
    return wholeWords(names);
  },
};
