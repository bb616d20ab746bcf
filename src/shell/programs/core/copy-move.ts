/** `cp`, `mv` and `ln`: copy, move and link files. */

import { moveLabels } from '#simulator/zfs/pool/label-copies.ts';
import { rejectVdevCopy } from '../../block-devices/read.ts';
import {
  changeMode,
  cloneFile,
  isDirectory,
  linkFile,
  listDirectory,
  makeDirectory,
  readFile,
  realPath,
  removeFile,
  renameFile,
  splitPath,
  statFile,
  writeFile,
} from '../../files.ts';
import { NotSimulated } from '../../not-simulated.ts';
import { noteSkipped, skippedBelow } from '../../skipped-files.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Program } from '../../types.ts';
import type { Options } from '../options.ts';
import { GnuError, quoted, syncGnuProgram, warn } from './gnu.ts';

const helpHint = (name: string) => `\nTry '${name} --help' for more information.`;

interface Pair {
  readonly from: string;
  readonly to: string;
}

function baseName(path: string): string {
  return splitPath(path.replace(/(?<=.)\/+$/, '')).name;
}

/** Pairs each source with its destination: the given path, or its base name inside a target directory. */
function pairs(process: Process, name: string, options: Options): Pair[] {
  const into = options.value('target-directory');
  const operands = into === undefined ? options.operands : [...options.operands, into];
  const target = operands.at(-1);
  const sources = operands.slice(0, -1);
  if (target === undefined) throw new GnuError(`missing file operand${helpHint(name)}`);
  if (sources.length === 0)
    throw new GnuError(`missing destination file operand after ${quoted(target)}${helpHint(name)}`);
  const found = statFile(process, target, !options.has('no-dereference'));
  const isInto = found.ok && found.value.kind === 'directory' && !options.has('no-target-directory');
  if (!isInto && sources.length > 1)
    throw new GnuError(
      `target ${quoted(target)}: ${found.ok ? 'Not a directory' : 'No such file or directory'}`,
    );
  return sources.map((from) => ({
    from,
    to: isInto ? `${target.replace(/(?<=.)\/+$/, '')}/${baseName(from)}` : target,
  }));
}

function isSame(process: Process, { from, to }: Pair): boolean {
  const [one, other] = [realPath(process, from), realPath(process, to)];
  return one.ok && other.ok && one.value === other.value && statFile(process, to).ok;
}

function isInside(process: Process, { from, to }: Pair): boolean {
  const [one, other] = [realPath(process, from), realPath(process, to)];
  return one.ok && other.ok && `${other.value}/`.startsWith(`${one.value}/`);
}

function copyTree(process: Process, pair: Pair, options: Options): boolean {
  if (isInside(process, pair)) {
    warn(process, 'cp', `cannot copy a directory, ${quoted(pair.from)}, into itself, ${quoted(pair.to)}`);
    return false;
  }
  if (!isDirectory(process, pair.to)) {
    const made = makeDirectory(process, pair.to);
    if (!made.ok) {
      warn(process, 'cp', `cannot create directory ${quoted(pair.to)}: ${strerror(made.errno)}`);
      return false;
    }
  }
  const names = listDirectory(process, pair.from);
  return (names.ok ? names.value : [])
    .map((name) => copyOne(process, { from: `${pair.from}/${name}`, to: `${pair.to}/${name}` }, options))
    .every(Boolean);
}

function copyOne(process: Process, pair: Pair, options: Options): boolean {
  const { from, to } = pair;
  const isDeep = options.has('recursive') || options.has('R') || options.has('archive');
  const stat = statFile(process, from, !isDeep);
  const fail = (text: string) => {
    warn(process, 'cp', text);
    return false;
  };
  if (!stat.ok) return fail(`cannot stat ${quoted(from)}: ${strerror(stat.errno)}`);
  if (stat.value.kind === 'directory' && !isDeep)
    return fail(`-r not specified; omitting directory ${quoted(from)}`);
  if (isSame(process, pair)) return fail(`${quoted(from)} and ${quoted(to)} are the same file`);
  const target = statFile(process, to);
  if (target.ok && options.has('no-clobber')) return true;
  const copyMode = () => {
    if (options.has('preserve') || options.has('archive')) changeMode(process, to, stat.value.mode);
  };
  if (stat.value.kind === 'directory') {
    if (target.ok && target.value.kind !== 'directory')
      return fail(`cannot overwrite non-directory ${quoted(to)} with directory ${quoted(from)}`);
    const isCopied = copyTree(process, pair, options);
    if (isCopied) copyMode();
    return isCopied;
  }
  if (target.ok && target.value.kind === 'directory')
    return fail(`cannot overwrite directory ${quoted(to)} with non-directory`);
  if (stat.value.kind === 'symlink') {
    const linked = linkFile(process, stat.value.content, to);
    if (!linked.ok) return fail(`cannot create symbolic link ${quoted(to)}: ${strerror(linked.errno)}`);
  } else {
    const errorText = copyContent(process, pair, options);
    if (errorText !== undefined) return fail(errorText);
    copyMode();
  }
  if (options.has('verbose')) process.out(`${quoted(from)} -> ${quoted(to)}\n`);
  return true;
}

/** Copies a file's content, by reflink where possible. Returns an error message on failure. */
function copyContent(process: Process, { from, to }: Pair, options: Options): string | undefined {
  rejectVdevCopy(process, from);
  const opened = writeFile(process, to, '');
  if (!opened.ok) return `cannot create regular file ${quoted(to)}: ${strerror(opened.errno)}`;
  const mode = options.has('reflink') ? (options.value('reflink') ?? 'always') : 'auto';
  const cloned = mode === 'never' ? undefined : cloneFile(process, from, to);
  if (cloned?.ok) return undefined;
  if (mode === 'always') {
    const errno = cloned?.errno ?? 'EOPNOTSUPP';
    return `failed to clone ${quoted(to)} from ${quoted(from)}: ${strerror(errno)}`;
  }
  const text = readFile(process, from);
  if (!text.ok) return `error reading ${quoted(from)}: ${strerror(text.errno)}`;
  const written = writeFile(process, to, text.value);
  return written.ok ? undefined : `error writing ${quoted(to)}: ${strerror(written.errno)}`;
}

export const cp = syncGnuProgram(
  {
    name: 'cp',
    synopsis: '[OPTION]... SOURCE... DEST',
    summary: { de: 'Dateien kopieren', en: 'copy files' },
    options: [
      '-a/--archive',
      '-f/--force',
      '-n/--no-clobber',
      '-p/--preserve=?',
      '-r/--recursive',
      '-R',
      '--reflink=?',
      '--sparse=',
      '-t/--target-directory=',
      '-T/--no-target-directory',
      '-v/--verbose',
    ],
  },
  (process, options) =>
    pairs(process, 'cp', options)
      .map((pair) => {
        const isCopied = copyOne(process, pair, options);
        if (isCopied) noteSkipped(process.err, process.session.readerLang, skippedBelow(process, pair.from));
        return isCopied;
      })
      .every(Boolean)
      ? 0
      : 1,
);

function moveOne(process: Process, pair: Pair, options: Options): boolean {
  const { from, to } = pair;
  const fail = (text: string) => {
    warn(process, 'mv', text);
    return false;
  };
  const stat = statFile(process, from, false);
  if (!stat.ok) return fail(`cannot stat ${quoted(from)}: ${strerror(stat.errno)}`);
  const target = statFile(process, to, false);
  if (target.ok && options.has('no-clobber')) return true;
  if (isSame(process, pair)) return fail(`${quoted(from)} and ${quoted(to)} are the same file`);
  if (stat.value.kind === 'directory' && isInside(process, pair)) {
    return fail(`cannot move ${quoted(from)} to a subdirectory of itself, ${quoted(to)}`);
  }
  if (target.ok && target.value.kind !== 'directory' && stat.value.kind === 'directory') {
    return fail(`cannot overwrite non-directory ${quoted(to)} with directory ${quoted(from)}`);
  }
  const skipped = stat.value.kind === 'directory' ? skippedBelow(process, from) : [];
  const [source, destination] = [realPath(process, from, false), realPath(process, to, false)];
  const moved = renameFile(process, from, to);
  if (!moved.ok) return fail(`cannot move ${quoted(from)} to ${quoted(to)}: ${strerror(moved.errno)}`);
  const zfs = process.ctx.world.zfs[process.host];
  if (zfs && source.ok && destination.ok && !process.container)
    moveLabels(zfs, source.value, destination.value);
  noteSkipped(process.err, process.session.readerLang, skipped);
  if (options.has('verbose')) process.out(`renamed ${quoted(from)} -> ${quoted(to)}\n`);
  return true;
}

export const mv = syncGnuProgram(
  {
    name: 'mv',
    synopsis: '[OPTION]... SOURCE... DEST',
    summary: { de: 'Dateien verschieben oder umbenennen', en: 'move or rename files' },
    options: [
      '-f/--force',
      '-n/--no-clobber',
      '-t/--target-directory=',
      '-T/--no-target-directory',
      '-v/--verbose',
    ],
  },
  (process, options) =>
    pairs(process, 'mv', options)
      .map((pair) => moveOne(process, pair, options))
      .every(Boolean)
      ? 0
      : 1,
);

function linkOne(process: Process, { from, to }: Pair, options: Options): boolean {
  if (!options.has('symbolic')) throw new NotSimulated('without -s');
  if (options.has('force') && statFile(process, to, false).ok) removeFile(process, to);
  const linked = linkFile(process, from, to);
  if (!linked.ok)
    warn(process, 'ln', `failed to create symbolic link ${quoted(to)}: ${strerror(linked.errno)}`);
  return linked.ok;
}

export const ln: Program = syncGnuProgram(
  {
    name: 'ln',
    synopsis: '[OPTION]... TARGET LINK_NAME',
    summary: { de: 'symbolische Links anlegen', en: 'create symbolic links' },
    options: [
      '-f/--force',
      '-n/--no-dereference',
      '-s/--symbolic',
      '-t/--target-directory=',
      '-T/--no-target-directory',
      '-v/--verbose',
    ],
  },
  (process, options) => {
    const [only] = options.operands;
    const all =
      options.operands.length === 1 && only !== undefined
        ? [{ from: only, to: baseName(only) }]
        : pairs(process, 'ln', options);
    return all.map((pair) => linkOne(process, pair, options)).every(Boolean) ? 0 : 1;
  },
);
