/** Opens the files of `<`, `>`, `2>&1` and so on before a command runs. */
import { waitForToken } from '../cluster-wait.ts';
import { readFile, statFile, writeFile } from '../files.ts';
import { expandToArguments, expandToText } from '../language/expansion.ts';
import type { Redirect } from '../language/syntax.ts';
import { strerror } from '../strerror.ts';
import type { Resume, Wait } from '../types.ts';
import { expansionContextOf } from './expansion-context.ts';
import { pathContextOf } from './path-context.ts';
import { printError, type Shell, terminalStreams } from './shell.ts';
import type { Streams } from './streams.ts';
import {
  FileOutput,
  type FileState,
  fileState,
  type Output,
  Pipe,
  type PipeState,
  pipeState,
} from './streams.ts';

/** A descriptor's target: one of the shell's own streams, the terminal, or an index into `files`. */
type Target = 'stdout' | 'stderr' | 'tty' | number;

/** A command's opened redirections. Plain data, so that it can be saved in a frame. */
export interface OpenedRedirects {
  /** The redirected standard input, or null to inherit the shell's. */
  stdin: PipeState | null;
  stdout: Target;
  stderr: Target;
  readonly files: FileState[];
}

/** The streams of a command with these redirections. */
export function streamsOf(shell: Shell, descriptors: OpenedRedirects): Streams {
  const files = descriptors.files.map((file) => new FileOutput(shell.runtime.ctx, file));
  const output = (target: Target, fallback: Output): Output => {
    if (target === 'tty') return terminalStreams(shell.runtime, shell.session.id).stdout;
    return typeof target === 'number' ? (files[target] ?? fallback) : shell.streams[target];
  };
  return {
    stdin: descriptors.stdin ? new Pipe(descriptors.stdin) : shell.streams.stdin,
    stdout: output(descriptors.stdout, shell.streams.stdout),
    stderr: output(descriptors.stderr, shell.streams.stderr),
  };
}

/**
 * Opens a command's redirections. If one fails, prints the error and returns undefined, and the command must not run.
 */
export function* openRedirects(
  shell: Shell,
  redirects: readonly Redirect[],
): Generator<Wait, OpenedRedirects | undefined, Resume> {
  const descriptors: OpenedRedirects = { stdin: null, stdout: 'stdout', stderr: 'stderr', files: [] };
  for (const redirect of redirects) {
    if (redirect.operator === '<<' || redirect.operator === '<<<') {
      const text = yield* expandToText(expansionContextOf(shell), redirect.target);
      descriptors.stdin = pipeState(redirect.operator === '<<<' ? `${text}\n` : text);
      continue;
    }
    const words = yield* expandToArguments(expansionContextOf(shell), [redirect.target]);
    const [path] = words;
    if (words.length !== 1 || path === undefined) {
      printError(shell, `${words.join(' ')}: ambiguous redirect`);
      return undefined;
    }
    if (redirect.operator === '>' || redirect.operator === '>>')
      yield* waitForToken(pathContextOf(shell), path);
    const isOpen =
      redirect.operator === '>&' || redirect.operator === '<&'
        ? duplicate(shell, descriptors, redirect, path)
        : openFile(shell, descriptors, redirect, path);
    if (!isOpen) return undefined;
  }
  return descriptors;
}

function assign(descriptors: OpenedRedirects, descriptor: number, target: Target): boolean {
  if (descriptor === 1 || descriptor === -1) descriptors.stdout = target;
  if (descriptor === 2 || descriptor === -1) descriptors.stderr = target;
  return true;
}

function assignFile(
  shell: Shell,
  descriptors: OpenedRedirects,
  descriptor: number,
  path: string,
  isAppended = false,
): boolean {
  return assign(
    descriptors,
    descriptor,
    descriptors.files.push(fileState(pathContextOf(shell), path, isAppended)) - 1,
  );
}

function duplicate(shell: Shell, descriptors: OpenedRedirects, redirect: Redirect, from: string): boolean {
  const number = from.replace(/-$/, '');
  if (from === '-') {
    if (redirect.descriptor === 0) descriptors.stdin = pipeState('');
    return assignFile(shell, descriptors, redirect.descriptor, '/dev/null');
  }
  if (redirect.descriptor === 0 && number === '0') return true;
  if (number === '1') return assign(descriptors, redirect.descriptor, descriptors.stdout);
  if (number === '2') return assign(descriptors, redirect.descriptor, descriptors.stderr);
  printError(shell, `${from}: ${/^\d+$/.test(number) ? 'Bad file descriptor' : 'ambiguous redirect'}`);
  return false;
}

function openFile(shell: Shell, descriptors: OpenedRedirects, redirect: Redirect, path: string): boolean {
  const context = pathContextOf(shell);
  const isTerminal = path === '/dev/tty' || path === '/dev/stdout' || path === '/dev/stderr';
  if (redirect.operator === '<' || redirect.operator === '<>') {
    if (path === '/dev/tty' || path === '/dev/stdin') return true;
    const text = readFile(context, path);
    if (text.ok) descriptors.stdin = pipeState(text.value);
    else if (text.errno === 'EISDIR') descriptors.stdin = pipeState('');
    else printError(shell, `${path}: ${strerror(text.errno)}`);
    return text.ok || text.errno === 'EISDIR';
  }
  if (isTerminal) {
    const own = path === '/dev/stderr' ? descriptors.stderr : descriptors.stdout;
    return assign(descriptors, redirect.descriptor, path === '/dev/tty' ? 'tty' : own);
  }
  const isAppending = redirect.operator === '>>';
  const opened =
    isAppending && statFile(context, path).ok
      ? writableFile(shell, path)
      : writeFile(context, path, '', isAppending);
  if (!opened.ok) {
    printError(shell, `${path}: ${strerror(opened.errno)}`);
    return false;
  }
  return assignFile(shell, descriptors, redirect.descriptor, path, isAppending);
}

/** Checks that an existing file can be opened for appending. This changes nothing and fails only for a directory. */
function writableFile(shell: Shell, path: string): ReturnType<typeof writeFile> {
  const found = statFile(pathContextOf(shell), path);
  if (!found.ok) return found;
  return found.value.kind === 'directory' ? { ok: false, errno: 'EISDIR' } : { ok: true, value: undefined };
}
