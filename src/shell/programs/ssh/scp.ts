/** `scp`: copies files between hosts, like OpenSSH in SFTP mode (scp.c, sftp-client.c). */
import { SSH_BYTES_PER_SECOND } from '#simulator/storage/speeds.ts';
import {
  isDirectory,
  listDirectory,
  makeDirectory,
  type PathContext,
  readFile,
  splitPath,
  statFile,
  writeFile,
} from '../../files.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Program, ProgramRun, Resume, Wait } from '../../types.ts';
import { filesMatching } from '../../wildcards.ts';
import { shellQuoted } from '../core/shell-quote.ts';
import { isAnswering } from '../network/reach.ts';
import { noteIgnored, type Options, parseOptions } from '../options.ts';
import { UNSIMULATED } from '../system/unsimulated-options.ts';
import { meterLine } from './scp-meter.ts';
import { openConnection, readDestination, SSH_FAILURE_EXIT } from './ssh-connection.ts';

const OPTIONS = [
  { name: 'recursive', short: 'r' },
  { name: 'quiet', short: 'q' },
  { name: 'port', short: 'P', argument: 'required' },
  { name: 'option', short: 'o', argument: 'required' },
  { name: 'identity', short: 'i', argument: 'required' },
  { name: 'cipher', short: 'c', argument: 'required' },
  { name: 'limit', short: 'l', argument: 'required' },
  ...['3', '4', 'A', 'B', 'C', 'O', 'p', 'R', 's', 'T'].map((short) => ({ name: short, short })),
] as const;

const USAGE = `usage: scp [-346ABCOpqRrsTv] [-c cipher] [-D sftp_server_path] [-F ssh_config]
           [-i identity_file] [-J destination] [-l limit] [-o ssh_option]
           [-P port] [-S program] [-X sftp_option] source ... target
`;

const SECOND_MS = 1000;

/** The source or target of a copy: a path and the host on which it is resolved. */
interface Endpoint {
  readonly place: PathContext;
  readonly path: string;
  /** Whether it is accessed over SSH. */
  readonly isRemote: boolean;
}

/** An error that aborts the whole copy. */
class Fatal extends Error {}

interface ScpInvocation {
  readonly process: Process;
  readonly options: Options;
}

const REMOTE = /^([^/:]+):(.*)$/s;

function printError({ process }: ScpInvocation, text: string): false {
  process.err(`scp: ${text}\n`);
  return false;
}

function* openEndpoint({ process, options }: ScpInvocation, text: string): Generator<Wait, Endpoint, Resume> {
  const [, name, path = ''] = REMOTE.exec(text) ?? [];
  if (name === undefined) return { place: process, path: text, isRemote: false };
  const server = yield* openConnection(process, readDestination(name, options.value('port'), options));
  if (server === undefined) throw new Fatal('Connection closed');
  const place = { ctx: process.ctx, host: server, cwd: '/root' };
  return { place, path: path.replace(/^~\/?/, '') || '.', isRemote: true };
}

/**
 * Waits for the transfer time and updates the progress meter every second. Returns false if the remote host goes
 * down.
 */
function* wait(
  { process, options }: ScpInvocation,
  host: string,
  name: string,
  bytes: number,
): Generator<Wait, boolean, Resume> {
  const lastsMs = Math.ceil((bytes / SSH_BYTES_PER_SECOND) * SECOND_MS);
  const printProgress = (atMs: number) => {
    if (!process.isTty || options.has('quiet')) return;
    const sentBytes = atMs >= lastsMs ? bytes : Math.floor((bytes * atMs) / lastsMs);
    process.out(meterLine({ name, bytes, sentBytes, lastsMs: atMs }, process.columns));
  };
  for (let atMs = 0; atMs < lastsMs;) {
    const ms = Math.min(SECOND_MS, lastsMs - atMs);
    yield { for: 'time', ms };
    if (!isAnswering(process.ctx.world, host)) break;
    atMs += ms;
    printProgress(atMs);
  }
  if (lastsMs === 0) printProgress(0);
  if (process.isTty && !options.has('quiet')) process.out('\n');
  return isAnswering(process.ctx.world, host);
}

function* copyFile(call: ScpInvocation, from: Endpoint, to: Endpoint): Generator<Wait, boolean, Resume> {
  const stat = statFile(from.place, from.path);
  const content = readFile(from.place, from.path);
  if (!stat.ok || !content.ok || stat.value.kind !== 'file') {
    const name = from.isRemote ? `download ${from.path}:` : `local "${from.path}" is`;
    return printError(call, `${name} not a regular file`);
  }
  const opened = writeFile(to.place, to.path, '');
  if (!opened.ok)
    return printError(
      call,
      `${to.isRemote ? 'dest open' : 'open local'} "${to.path}": ${strerror(opened.errno)}`,
    );
  const { host } = (from.isRemote ? from : to).place;
  const isThere = yield* wait(call, host, splitPath(from.path).name, stat.value.sizeBytes);
  if (!isThere) throw new Fatal('Connection closed');
  const written = writeFile(to.place, to.path, content.value);
  if (written.ok) return true;
  // SFTP has no status code for a full disk.
  const reason = to.isRemote ? 'Failure' : strerror(written.errno);
  return printError(call, `write ${to.isRemote ? 'remote' : 'local'} "${to.path}": ${reason}`);
}

function* copyTree(call: ScpInvocation, from: Endpoint, to: Endpoint): Generator<Wait, boolean, Resume> {
  if (!isDirectory(to.place, to.path)) {
    const made = makeDirectory(to.place, to.path);
    if (!made.ok) return printError(call, `mkdir ${to.path}: ${strerror(made.errno)}`);
  }
  const names = listDirectory(from.place, from.path);
  let isAllCopied = names.ok;
  for (const name of names.ok ? names.value : []) {
    const inside = (end: Endpoint) => ({ ...end, path: `${end.path}/${name}` });
    isAllCopied = (yield* copyOne(call, inside(from), inside(to))) && isAllCopied;
  }
  return isAllCopied;
}

function* copyOne(call: ScpInvocation, from: Endpoint, to: Endpoint): Generator<Wait, boolean, Resume> {
  const isTree = call.options.has('recursive') && isDirectory(from.place, from.path);
  return isTree ? yield* copyTree(call, from, to) : yield* copyFile(call, from, to);
}

/** Copies one source argument. A remote glob pattern is expanded on the remote host. */
function* copySource(call: ScpInvocation, from: Endpoint, to: Endpoint): Generator<Wait, boolean, Resume> {
  const matches = from.isRemote ? filesMatching(from.place, from.path) : [from.path];
  const [first] = matches;
  if (first === undefined) return printError(call, `${from.path}: No such file or directory`);
  const stat = statFile(from.place, first);
  if (!stat.ok) throw new Fatal(`stat local "${from.path}": ${strerror(stat.errno)}`);
  let isAllCopied = true;
  for (const path of matches) {
    const name = splitPath(path.replace(/(?<=.)\/+$/, '')).name;
    const isInto = isDirectory(to.place, to.path);
    const target = isInto ? { ...to, path: `${to.path.replace(/\/+$/, '')}/${name}` } : to;
    const isCopied = yield* copyOne(call, { ...from, path }, target);
    const kind = call.options.has('recursive') && stat.value.kind === 'directory' ? 'directory' : 'file';
    if (!isCopied && to.isRemote) printError(call, `failed to upload ${kind} ${path} to ${to.path}`);
    isAllCopied = isCopied && isAllCopied;
  }
  return isAllCopied;
}

function* copyAll(call: ScpInvocation, sources: readonly string[], target: string): ProgramRun {
  let isAllCopied = true;
  let to: Endpoint | undefined;
  for (const source of sources) {
    if (!REMOTE.test(source) && !REMOTE.test(target)) {
      const flags = call.options.has('recursive') ? ' -r' : '';
      const line = `cp${flags} -- ${shellQuoted(source)} ${shellQuoted(target)}`;
      isAllCopied = (yield* call.process.spawn(call.process.host, line)) === 0 && isAllCopied;
      continue;
    }
    const from = yield* openEndpoint(call, source);
    to ??= yield* openEndpoint(call, target);
    if (sources.length > 1 && !isDirectory(to.place, to.path)) makeDirectory(to.place, to.path);
    isAllCopied = (yield* copySource(call, from, to)) && isAllCopied;
  }
  return isAllCopied ? 0 : 1;
}

export const scp: Program = {
  name: 'scp',
  summary: { de: 'Dateien zwischen Hosts kopieren', en: 'copy files between hosts' },
  *run(process) {
    const parsed = parseOptions(OPTIONS, process.args, { stopsAtOperand: true, missing: UNSIMULATED.scp });
    const operands = parsed.ok ? parsed.options.operands : [];
    const target = operands.at(-1);
    if (!parsed.ok || target === undefined || operands.length < 2) {
      const letter = parsed.ok ? undefined : /'(.)'$/.exec(parsed.message)?.[1];
      process.err(`${letter === undefined ? '' : `unknown option -- ${letter}\n`}${USAGE}`);
      return 1;
    }
    noteIgnored(process, parsed.options, 'limit');
    const call = { process, options: parsed.options };
    try {
      return yield* copyAll(call, operands.slice(0, -1), target);
    } catch (error) {
      if (!(error instanceof Fatal)) throw error;
      printError(call, error.message);
      return SSH_FAILURE_EXIT;
    }
  },
};
