/** `find`: walks directory trees and evaluates an expression for each file. */

import { listDirectory, statFile } from '../../files.ts';
import { noteSkipped, skippedBelow } from '../../skipped-files.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { type DepthLimits, type Expression, FindParser, type FoundFile } from './find-expression.ts';
import { GnuError, warn } from './gnu.ts';

function* visit(
  process: Process,
  found: FoundFile,
  expression: Expression | undefined,
  limits: DepthLimits,
): ProgramRun {
  const { path, stat, depth } = found;
  if (depth === 0 && expression?.hasAction) yield* visitSkipped(process, found, expression, limits);
  if (depth >= limits.min) {
    const isTrue = expression ? yield* expression.test(process, found) : true;
    if (isTrue && !expression?.hasAction) process.out(`${path}\n`);
  }
  if (stat.kind !== 'directory' || depth >= limits.max) return 0;
  const names = listDirectory(process, path);
  for (const name of names.ok ? names.value : []) {
    const below = path.endsWith('/') ? path + name : `${path}/${name}`;
    const inner = statFile(process, below, false);
    if (inner.ok)
      yield* visit(process, { path: below, stat: inner.value, depth: depth + 1 }, expression, limits);
  }
  return 0;
}

/** Notes the files below `root` that are not simulated, and that `-delete` or `-exec` would act on. */
function* visitSkipped(
  process: Process,
  root: FoundFile,
  expression: Expression,
  limits: DepthLimits,
): ProgramRun {
  const reached = new Set<string>();
  const silent: Process = { ...process, out: () => undefined };
  for (const path of skippedBelow(process, root.path)) {
    const depth = path.slice(root.path.length).split('/').filter(Boolean).length;
    if (depth < limits.min || depth > limits.max) continue;
    const skip = (): boolean => {
      reached.add(path);
      return true;
    };
    yield* expression.test(silent, { path, stat: { ...root.stat, kind: 'file' }, depth, skip });
  }
  noteSkipped(process.err, process.session.readerLang, [...reached]);
  return 0;
}

export const find: Program = {
  name: 'find',
  summary: { de: 'Dateien suchen', en: 'search for files' },
  *run(process) {
    const words = process.args.filter((word) => word !== '-L' && word !== '-P' && word !== '-H');
    const first = words.findIndex((word) => word.startsWith('-') || word === '(' || word === '!');
    const paths = first < 0 ? words : words.slice(0, first);
    const limits = { min: 0, max: Number.POSITIVE_INFINITY };
    try {
      const expression = new FindParser(first < 0 ? [] : words.slice(first), limits).parse();
      let exitCode = 0;
      for (const path of paths.length === 0 ? ['.'] : paths) {
        const stat = statFile(process, path, false);
        if (stat.ok) yield* visit(process, { path, stat: stat.value, depth: 0 }, expression, limits);
        else {
          warn(process, 'find', `‘${path}’: ${strerror(stat.errno)}`);
          exitCode = 1;
        }
      }
      return exitCode;
    } catch (error) {
      if (!(error instanceof GnuError)) throw error;
      warn(process, 'find', error.message);
      return error.exitCode;
    }
  },
};
