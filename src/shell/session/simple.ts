/** Executes simple commands: expands the words, opens the redirections, resolves the command name and runs it. */

import { waitBeforeWriting } from '../cluster-wait.ts';
import { copyEnvironment, getVariable, setVariable, unsetVariable } from '../environment.ts';
import { readFile, statFile } from '../files.ts';
import { beginFrame, createDetachedSlot, type FrameOf, restoredFrame } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import { type ExpansionContext, expandToArguments, expandToText } from '../language/expansion.ts';
import type { Assignment, Command } from '../language/syntax.ts';
import { NotSimulated } from '../not-simulated.ts';
import { strerror } from '../strerror.ts';
import type { ProgramRun, Resume, ShellEnvironment, Wait } from '../types.ts';
import { DEPTH_MAX, expansionContextOf } from './expansion-context.ts';
import { findProgram, hasSearchPath } from './lookup.ts';
import { pathContextOf } from './path-context.ts';
import { flushOutput, runProgram } from './process.ts';
import { type OpenedRedirects, openRedirects, streamsOf } from './redirects.ts';
import { reportError } from './report-error.ts';
import { Jump, printError, type Shell } from './shell.ts';
import { substituteNote } from './substitutes.ts';
import { enterSubstitutionFrame, hasSubstitution } from './substitutions.ts';
import { suggestionNote } from './suggestions.ts';
import { isUnsimulatedProgram } from './unsimulated-programs.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** A simple command whose words are expanded and whose redirections are open. */
    simple: {
      readonly words: readonly string[];
      readonly extra: Readonly<Record<string, string>>;
      readonly opening: OpenedRedirects | null;
      readonly target: Target;
    };
    /** A function call. `outer` holds the caller's positional parameters. */
    call: { readonly outer: readonly string[] };
    /** A builtin with temporary variables. `kept` holds the values to restore; null means unset. */
    variables: { readonly kept: readonly (readonly [string, string | null])[] };
    script: { readonly environment: ShellEnvironment; readonly text: string };
  }
}

type Simple = Command & { kind: 'simple' };

/** The result of resolving a command name. */
type Target =
  | { readonly kind: 'function'; readonly body: Command }
  | { readonly kind: 'program'; readonly name: string }
  | { readonly kind: 'builtin' | 'file' | 'nothing' };

function* assign(
  shell: Shell,
  words: ExpansionContext,
  assignments: readonly Assignment[],
  set: (name: string, value: string) => void,
): Generator<Wait, void, Resume> {
  for (const { name, value, isAppended } of assignments) {
    const text = yield* expandToText(words, value);
    const before = isAppended ? (getVariable(shell.environment, name) ?? '') : '';
    set(name, before + text);
  }
}

/** Prints the command as `set -x` does. */
function trace(shell: Shell, words: readonly string[]): void {
  if (!shell.environment.options.includes('x')) return;
  const quoted = words.map((word) =>
    /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`,
  );
  shell.streams.stderr.write(`+ ${quoted.join(' ')}\n`);
}

/** Runs a simple command and returns its exit code. */
export function* executeSimple(shell: Shell, command: Simple): ProgramRun {
  const saved = restoredFrame(shell, 'simple');
  if (saved) return yield* invoke(shell, saved);
  const expansion = expansionContextOf(shell, enterSubstitutionFrame(shell, command));
  const words = yield* expandToArguments(expansion, command.words);
  const [name] = words;
  if (name === undefined) {
    yield* assign(shell, expansion, command.assignments, (key, value) =>
      setVariable(shell.environment, key, value),
    );
    const opening = yield* openRedirects(shell, command.redirects);
    // Without words the exit code is that of the last `$(…)`.
    return opening ? (hasSubstitution(command) ? shell.environment.lastExit : 0) : 1;
  }
  const extra: Record<string, string> = {};
  yield* assign(shell, expansion, command.assignments, (key, value) => {
    extra[key] = value;
  });
  trace(shell, words);
  const opening = command.redirects.length > 0 ? yield* openRedirects(shell, command.redirects) : null;
  if (opening === undefined) return 1;
  const target = targetOf(shell, name);
  return yield* invoke(shell, beginFrame<'simple'>(shell, { kind: 'simple', words, extra, opening, target }));
}

/** Maps the path of a program that is also a builtin, such as `/bin/true`, to the builtin's name. */
function builtinName(word: string): string {
  return /^(?:\/usr)?\/bin\/(true|false|echo|printf|pwd|test|kill)$/.exec(word)?.[1] ?? word;
}

function targetOf(shell: Shell, name: string): Target {
  const { functions } = shell.environment;
  const body = Object.hasOwn(functions, name) ? functions[name] : undefined;
  if (body) return { kind: 'function', body };
  if (shell.runtime.builtins.has(builtinName(name))) return { kind: 'builtin' };
  const program = findProgram(shell, name);
  if (program) return { kind: 'program', name: program.name };
  return { kind: name.includes('/') ? 'file' : 'nothing' };
}

/** Runs the resolved command: a function, a builtin, a program or a script. */
function* invoke(outer: Shell, frame: FrameOf<'simple'>): ProgramRun {
  const streams = frame.opening ? streamsOf(outer, frame.opening) : outer.streams;
  const shell: Shell = { ...outer, streams, frame };
  const [name = '', ...args] = frame.words;
  switch (frame.target.kind) {
    case 'function':
      return yield* callFunction(shell, name, frame.target.body, args);
    case 'builtin':
      return yield* runBuiltin(shell, builtinName(name), args, frame.extra);
    case 'program':
      return yield* startProgram(shell, frame.target.name, frame);
    case 'file':
      return yield* runFile(shell, name, args);
    case 'nothing':
      return notFound(shell, name, args);
  }
}

/** Whether this is a standard Debian program that is simulated only on hosts, while the shell is in a container. */
function isMissingInContainer({ runtime, environment }: Shell, name: string): boolean {
  const program = runtime.programs.get(name);
  return environment.container !== null && program !== undefined && program.availability === undefined;
}

function whyNotFound(shell: Shell, name: string): string {
  if (isMissingInContainer(shell, name)) return 'not simulated in containers yet';
  if (!hasSearchPath(shell)) return 'No such file or directory';
  return isUnsimulatedProgram(shell, name) ? 'not simulated yet' : 'command not found';
}

function notFound(shell: Shell, name: string, args: readonly string[] = []): number {
  const reason = whyNotFound(shell, name);
  const isUnknown = reason === 'command not found';
  const note = substituteNote(shell, name) || (isUnknown ? suggestionNote(shell, [name, ...args]) : '');
  shell.streams.stderr.write(`${shell.label}: ${name}: ${reason}\n${note}`);
  return 127;
}

function* startProgram(shell: Shell, name: string, { words, extra }: FrameOf<'simple'>): ProgramRun {
  const program = shell.runtime.programs.get(name);
  if (!program) return notFound(shell, name);
  const [typed = '', ...args] = words;
  const isResumed = restoredFrame(shell, 'program') !== undefined;
  if (!isResumed) yield* waitBeforeWriting(pathContextOf(shell), typed, args);
  return yield* runProgram(shell, program, args, { ...shell.environment.env, ...extra });
}

/** Sets variables only for the duration of a builtin, as in `IFS=: read a b`. */
function* withVariables(
  shell: Shell,
  extra: Readonly<Record<string, string>>,
  run: (inner: Shell) => ProgramRun,
): ProgramRun {
  const { environment } = shell;
  let frame = restoredFrame(shell, 'variables');
  if (!frame) {
    const saved = Object.keys(extra).map((name): [string, string | null] => [
      name,
      getVariable(environment, name) ?? null,
    ]);
    frame = beginFrame<'variables'>(shell, { kind: 'variables', kept: saved });
    for (const [name, value] of Object.entries(extra)) setVariable(environment, name, value);
  }
  try {
    return yield* run({ ...shell, frame });
  } finally {
    for (const [name, value] of frame.kept) {
      if (value === null) unsetVariable(environment, name);
      else setVariable(environment, name, value);
    }
  }
}

function* runBuiltin(
  shell: Shell,
  name: string,
  args: readonly string[],
  extra: Readonly<Record<string, string>>,
): ProgramRun {
  const builtin = shell.runtime.builtins.get(name);
  if (!builtin) return notFound(shell, name);
  const label = `${shell.label}: ${name}`;
  const run = (inner: Shell) =>
    builtin.run(builtin.isResumable ? inner : { ...inner, frame: createDetachedSlot() }, args);
  try {
    const hasOwnVariables = Object.keys(extra).length > 0;
    return flushOutput(shell, label, yield* hasOwnVariables ? withVariables(shell, extra, run) : run(shell));
  } catch (error) {
    flushOutput(shell, label, 1);
    if (error instanceof NotSimulated) return reportError(shell, name, error);
    throw error;
  }
}

function* callFunction(shell: Shell, name: string, body: Command, args: readonly string[]): ProgramRun {
  if (shell.depth >= DEPTH_MAX) {
    printError(shell, `${name}: maximum function nesting level exceeded (${DEPTH_MAX})`);
    throw new Interrupted(1);
  }
  let frame = restoredFrame(shell, 'call');
  if (!frame) {
    frame = beginFrame<'call'>(shell, { kind: 'call', outer: shell.environment.parameters });
    shell.environment.parameters = [...args];
  }
  try {
    return yield* shell.runtime.execute({ ...shell, depth: shell.depth + 1, frame }, functionBody(body));
  } catch (error) {
    if (error instanceof Jump && error.kind === 'return') return error.count;
    throw error;
  } finally {
    shell.environment.parameters = [...frame.outer];
  }
}

function functionBody(body: Command) {
  const pipeline = { isNegated: false, commands: [body] };
  return [{ andOr: { first: pipeline, rest: [] }, isBackground: false, source: '' }];
}

/** Runs a file as a script, or prints why it cannot be run. */
function* runFile(shell: Shell, path: string, args: readonly string[]): ProgramRun {
  const running = restoredFrame(shell, 'script');
  if (running) return yield* runScript(shell, path, running);
  const context = pathContextOf(shell);
  const found = statFile(context, path);
  if (!found.ok) {
    const name = /^(?:\/usr)?\/s?bin\/(.*)/.exec(path)?.[1];
    const errno = name !== undefined && isUnsimulatedProgram(shell, name) ? 'ENOTSIM' : 'ENOENT';
    printError(shell, `${path}: ${strerror(name === undefined ? found.errno : errno)}`);
    return 127;
  }
  if (found.value.kind === 'directory' || (found.value.mode & 0o111) === 0) {
    printError(
      shell,
      `${path}: ${found.value.kind === 'directory' ? 'Is a directory' : 'Permission denied'}`,
    );
    return 126;
  }
  const text = readFile(context, path);
  if (!text.ok) return 126;
  const copy = copyEnvironment(shell.environment);
  const environment = { ...copy, parameters: [...args], variables: { IFS: ' \t\n' } };
  return yield* runScript(
    shell,
    path,
    beginFrame<'script'>(shell, { kind: 'script', environment, text: text.value }),
  );
}

/** Runs a script's text in a shell of its own. */
function* runScript(shell: Shell, path: string, frame: FrameOf<'script'>): ProgramRun {
  const { environment, text } = frame;
  return yield* shell.runtime.interpret(
    { ...shell, environment, label: path, depth: shell.depth + 1, frame },
    text,
  );
}
