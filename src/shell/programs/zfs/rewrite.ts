/** `zfs rewrite`. */
import { mountAt } from '#simulator/zfs/dataset/mounts.ts';
import { rewriteFile } from '#simulator/zfs/dataset/rewrite.ts';
import { isDirectory, listDirectory, realPath, statFile } from '../../files.ts';
import { errorNumber, strerror } from '../../strerror.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Subcommand } from '../openzfs/declaration.ts';
import type { Invocation, ParsedArgs } from '../openzfs/invocation.ts';

/** The byte range to rewrite in each file. */
interface Extent {
  readonly offset: number;
  readonly length: number;
}

/** Rewrites one file. Returns the errno value, or 0 on success. */
function rewriteOne(call: Invocation, given: ParsedArgs, path: string, extent: Extent): number {
  const real = realPath(call.process, path);
  const done = real.ok ? rewriteFile(call.ctx, call.host, real.value, extent) : real;
  if (!done.ok) {
    call.err(`failed to rewrite ${path}: ${strerror(done.errno)}`);
    return errorNumber(done.errno);
  }
  if (given.has('v')) call.out(`${path}\n`);
  return 0;
}

/** Whether `path` is in a different dataset from its parent directory. */
function crossesMountPoint(call: Invocation, directory: string, path: string): boolean {
  const [above, here] = [directory, path].map((one) => {
    const real = realPath(call.process, one);
    return real.ok ? mountAt(call.ctx.world, call.host, real.value)?.mount : undefined;
  });
  return above?.pool !== here?.pool || above?.dataset !== here?.dataset;
}

/** Rewrites a directory's files and queues its subdirectories in `waiting`. */
function rewriteDirectory(
  call: Invocation,
  given: ParsedArgs,
  directory: string,
  extent: Extent,
  waiting: string[],
): number {
  const names = listDirectory(call.process, directory);
  if (!names.ok) {
    call.err(`failed to opendir ${directory}: ${strerror(names.errno)}`);
    return errorNumber(names.errno);
  }
  let exitCode = 0;
  for (const name of names.value) {
    const path = `${directory}/${name}`;
    const found = statFile(call.process, path, false);
    if (!found.ok) continue;
    if (found.value.kind === 'directory') {
      if (!(given.has('x') && crossesMountPoint(call, directory, path))) waiting.push(path);
    } else if (found.value.kind === 'file') {
      exitCode = rewriteOne(call, given, path, extent) || exitCode;
    }
  }
  return exitCode;
}

function rewritePath(
  call: Invocation,
  given: ParsedArgs,
  path: string,
  extent: Extent,
  waiting: string[],
): number {
  const found = statFile(call.process, path);
  if (!found.ok) {
    call.err(`failed to stat ${path}: ${strerror(found.errno)}`);
    return errorNumber(found.errno);
  }
  if (!isDirectory(call.process, path)) return rewriteOne(call, given, path, extent);
  return given.has('r') ? rewriteDirectory(call, given, path, extent, waiting) : 0;
}

/** Parses a number like strtoull(). */
function byteCount(text: string | undefined, byDefault: number): number {
  const digits = /^\s*\+?(0x[0-9a-f]+|\d+)/i.exec(text ?? '')?.[1];
  return digits === undefined ? (text === undefined ? byDefault : 0) : Number(digits);
}

function rewrite(call: Invocation): number {
  const given = call.options();
  if (given.operands.length === 0) call.usage();
  const length = byteCount(given.value('l'), 0) || Number.POSITIVE_INFINITY;
  const extent = { offset: byteCount(given.value('o'), 0), length };
  const waiting: string[] = [];
  let exitCode = 0;
  for (const path of given.operands) {
    exitCode = rewritePath(call, given, path, extent, waiting) || exitCode;
  }
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    exitCode = rewriteDirectory(call, given, next, extent, waiting) || exitCode;
  }
  return exitCode;
}

export const rewriteCommand: Subcommand = {
  name: 'rewrite',
  since: '2.3',
  synopsis: ['rewrite [-Prvx] [-o <offset>] [-l <length>] <directory|file ...>'],
  options: { short: 'Pl:o:rvx' },
  before: [
    {
      version: '2.4',
      synopsis: ['rewrite [-rvx] [-o <offset>] [-l <length>] <directory|file ...>'],
      options: { short: 'l:o:rvx' },
    },
  ],
  run: (call) => syncProgram(() => rewrite(call)),
};
