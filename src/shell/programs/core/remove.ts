/** `rm`: removes files and directory trees. */

import { normalise } from '#simulator/os/files/paths.ts';
import { listDirectory, removeFile, statFile } from '../../files.ts';
import { noteSkipped, skippedBelow } from '../../skipped-files.ts';
import { strerror } from '../../strerror.ts';
import type { Process, ProgramRun } from '../../types.ts';
import type { Options } from '../options.ts';
import { gnuProgram, missingOperand, quoted, warn } from './gnu.ts';

/** Prompts if `-i` is in effect. Returns 1 to go ahead and 0 to skip the file. */
function* confirmRemoval(process: Process, options: Options, question: string): ProgramRun {
  if (!options.has('interactive') || options.has('force')) return 1;
  const answer = yield* process.ask(`rm: ${question} `);
  return /^\s*[yY]/.test(answer ?? '') ? 1 : 0;
}

function* removeTree(process: Process, path: string, options: Options): ProgramRun {
  const names = listDirectory(process, path);
  let exitCode = 0;
  for (const name of names.ok ? names.value : []) {
    const code = yield* removeOne(process, `${path.replace(/\/$/, '')}/${name}`, options);
    exitCode ||= code;
  }
  return exitCode;
}

function validateRemoval(process: Process, path: string, options: Options): string | undefined {
  const last = path.replace(/\/+$/, '').split('/').at(-1);
  if (last === '.' || last === '..')
    return `refusing to remove '.' or '..' directory: skipping ${quoted(path)}`;
  if (options.has('recursive') && normalise(path, process.cwd) === '/') {
    return "it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe";
  }
  return undefined;
}

function* removeOne(process: Process, path: string, options: Options): ProgramRun {
  const fail = (text: string) => {
    warn(process, 'rm', text);
    return 1;
  };
  const stat = statFile(process, path, false);
  if (!stat.ok) {
    if (options.has('force') && (stat.errno === 'ENOENT' || stat.errno === 'ENOTDIR')) return 0;
    return fail(`cannot remove ${quoted(path)}: ${strerror(stat.errno)}`);
  }
  const isDirectory = stat.value.kind === 'directory';
  if (isDirectory && !options.has('recursive') && !options.has('dir'))
    return fail(`cannot remove ${quoted(path)}: Is a directory`);
  const reason = validateRemoval(process, path, options);
  if (reason !== undefined) return fail(reason);
  const what = isDirectory ? 'directory' : stat.value.sizeBytes === 0 ? 'regular empty file' : 'regular file';
  if ((yield* confirmRemoval(process, options, `remove ${what} ${quoted(path)}?`)) === 0) return 0;
  if (isDirectory && options.has('recursive') && (yield* removeTree(process, path, options)) !== 0) return 1;
  const removed = removeFile(process, path);
  if (!removed.ok) return fail(`cannot remove ${quoted(path)}: ${strerror(removed.errno)}`);
  if (options.has('verbose')) process.out(`removed ${isDirectory ? 'directory ' : ''}${quoted(path)}\n`);
  return 0;
}

export const rm = gnuProgram(
  {
    name: 'rm',
    synopsis: '[OPTION]... [FILE]...',
    summary: { de: 'Dateien und Verzeichnisse löschen', en: 'remove files and directories' },
    options: [
      '-d/--dir',
      '-f/--force',
      '-i/--interactive',
      '-r/--recursive',
      '-R/--recursive',
      '-v/--verbose',
      '--no-preserve-root',
    ],
  },
  function* (process, options) {
    if (options.operands.length === 0 && !options.has('force')) throw missingOperand('rm');
    let exitCode = 0;
    for (const path of options.operands) {
      const isTree =
        options.has('recursive') && statFile(process, path).ok && !validateRemoval(process, path, options);
      if (isTree) noteSkipped(process.err, process.session.readerLang, skippedBelow(process, path));
      const code = yield* removeOne(process, path, options);
      exitCode ||= code;
    }
    return exitCode;
  },
);
