/** Runs one program: builds its `Process` object and connects its input and output. */

import { appendContent } from '#simulator/os/files/content.ts';
import { normalise } from '#simulator/os/files/paths.ts';
import type { Errno } from '#simulator/os/types.ts';
import { createDetachedSlot, enterFrame, type FrameOf, type FrameSlot, waitIn } from '../frames.ts';
import { limitedText } from '../limits.ts';
import {
  isProgramState,
  type ProgramState,
  type ProgramStateKind,
  type ProgramStateOf,
} from '../program-state.ts';
import { strerror } from '../strerror.ts';
import type { ContainerView, Process, Program, ProgramRun, Resume, Wait } from '../types.ts';
import { runningJobs, signalProcess } from './kill.ts';
import { login, spawn } from './remote.ts';
import { reportError } from './report-error.ts';
import { isControlFlow, type Shell } from './shell.ts';
import { BrokenPipe, FileOutput, Pipe } from './streams.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** A running program. It can be resumed only if it has saved state in `memory`. */
    program: {
      readonly host: string;
      readonly container: ContainerView | null;
      readonly cwd: string;
      readonly env: Readonly<Record<string, string>>;
      readonly columns: number;
      readonly rows: number;
      memory?: ProgramState;
      /** The input that `readAll` has collected so far. */
      input?: string;
      /** Set when the program's wait is over but its output pipe is still full. Holds the value to resume it with. */
      heldUp?: { readonly resume: { readonly line: string | null } | null };
    };
  }
}

/** Reads the next line from the keyboard or a pipe. Returns null at the end of the input. */
export function* readLine(shell: Shell, from?: FrameSlot): Generator<Wait, string | null, Resume> {
  const { stdin } = shell.streams;
  if (stdin === 'terminal') return (yield withFrame(from, { for: 'line' }))?.line ?? null;
  if (!stdin.hasPlainLine || shell.runtime.scheduler.isResuming)
    yield withFrame(from, { for: 'condition', isMet: () => stdin.hasLine });
  return stdin.takeLine();
}

/** Reads the available input, up to `maxBytes`; null at the end. */
function* readSome(shell: Shell, maxBytes: number): Generator<Wait, string | null, Resume> {
  const { stdin } = shell.streams;
  if (stdin === 'terminal') {
    const line = (yield { for: 'line' })?.line ?? null;
    return line === null ? null : `${line}\n`;
  }
  yield { for: 'condition', isMet: () => stdin.isReadable };
  return stdin.takeSome(maxBytes) || null;
}

function withFrame(from: FrameSlot | undefined, wait: Wait): Wait {
  return from ? waitIn(from, wait) : wait;
}

/** Reads to the end of the input, saving partial input in the program's frame. */
function* readAll(shell: Shell, frame: ProgramFrame): Generator<Wait, string, Resume> {
  const { stdin } = shell.streams;
  const { scheduler } = shell.runtime;
  let text = scheduler.isResuming ? (frame.input ?? '') : '';
  for (;;) {
    if (stdin !== 'terminal' && !scheduler.isResuming) {
      text = limitedText(appendContent(text, stdin.takeAll()));
      if (stdin.isEnded) break;
    }
    frame.input = text;
    if (stdin === 'terminal') {
      const line = (yield { for: 'line' })?.line ?? null;
      if (line === null) break;
      text += `${line}\n`;
    } else yield { for: 'condition', isMet: () => stdin.isReadable };
  }
  delete frame.input;
  return text;
}

/** Prompts for a line. A secret is read from the keyboard even when standard input is a pipe. */
export function* ask(
  shell: Shell,
  prompt: string,
  secret = false,
  from?: FrameSlot,
): Generator<Wait, string | null, Resume> {
  const { stdin, stdout } = shell.streams;
  if (stdin === 'terminal' || secret)
    return (yield withFrame(from, { for: 'line', prompt, secret }))?.line ?? null;
  stdout.write(prompt);
  return yield* readLine(shell);
}

type ProgramFrame = FrameOf<'program'>;

function savedStateOf<K extends ProgramStateKind>(
  shell: Shell,
  frame: ProgramFrame,
  kind: K,
): ProgramStateOf<K> | undefined {
  const saved = shell.runtime.scheduler.isResuming ? frame.memory : undefined;
  return isProgramState(saved, kind) ? saved : undefined;
}

function processOf(shell: Shell, frame: ProgramFrame, args: readonly string[]): Process {
  const { runtime, session, streams } = shell;
  /** The shell for child commands. They are resumable only if the program itself is. */
  const childShell = (): Shell => ({ ...shell, frame: frame.memory ? frame : createDetachedSlot() });
  const process: Process = {
    ctx: runtime.ctx,
    host: frame.host,
    container: frame.container,
    cwd: frame.cwd,
    args,
    env: frame.env,
    session,
    isTty: streams.stdout.isTty,
    hasPipedInput: streams.stdin !== 'terminal',
    hasPipedOutput: streams.stdout instanceof Pipe,
    columns: frame.columns,
    rows: frame.rows,
    savedState: (kind) => savedStateOf(shell, frame, kind),
    ensureState(kind, make) {
      const saved = savedStateOf(shell, frame, kind);
      if (saved) return saved;
      const made = make();
      frame.memory = made;
      return made;
    },
    discardState() {
      delete frame.memory;
    },
    out: (text) => streams.stdout.write(text),
    cloneToStdout: (path) =>
      streams.stdout instanceof FileOutput && streams.stdout.share(normalise(path, frame.cwd)),
    err: (text) => streams.stderr.write(text),
    readAll: () => readAll(shell, frame),
    readLine: () => readLine(shell),
    readSome: (maxBytes = Number.POSITIVE_INFINITY) => readSome(shell, maxBytes),
    ask: (prompt, secret) => ask(shell, prompt, secret),
    jobs: () => runningJobs(shell),
    signal: (pid, signal) => signalProcess(shell, pid, signal),
    ownTask(upid) {
      const { current } = shell.runtime.scheduler;
      if (current) current.task = { host: shell.environment.host, upid };
    },
    login: (host, container, env) => login(childShell(), host, container, env),
    spawn: (host, line, options) => spawn(childShell(), host, line, options),
  };
  return process;
}

/** Performs a program's wait. A `line` wait reads from the program's own standard input. */
function* performWait(shell: Shell, wait: Wait): Generator<Wait, Resume, Resume> {
  const { stdin } = shell.streams;
  if (wait.for !== 'line' || stdin === 'terminal' || wait.secret || wait.fromKeyboard || wait.isCommand)
    return yield wait;
  return { line: wait.prompt ? yield* ask(shell, wait.prompt) : yield* readLine(shell, wait.from) };
}

/** Marks the wait of a program with saved state as resumable. Waits of its child commands have their own frames. */
function markResumable(frame: ProgramFrame, wait: Wait): Wait {
  return frame.memory && !frame.inner && !wait.from ? waitIn(frame, wait) : wait;
}

/** Performs a program's wait, then blocks while its output pipe is full. */
function* waitWithBackpressure(
  shell: Shell,
  frame: ProgramFrame,
  wait: Wait,
): Generator<Wait, Resume, Resume> {
  const { stdout } = shell.streams;
  const before = shell.runtime.scheduler.isResuming ? frame.heldUp : undefined;
  const resume = before
    ? (before.resume ?? undefined)
    : yield* performWait(shell, markResumable(frame, wait));
  if (!before && !stdout.isFull) return resume;
  frame.heldUp = { resume: resume ?? null };
  try {
    yield markResumable(frame, { for: 'condition', isMet: () => !stdout.isFull });
  } finally {
    delete frame.heldUp;
  }
  return resume;
}

function* drive(shell: Shell, frame: ProgramFrame, run: ProgramRun): ProgramRun {
  const { stdout } = shell.streams;
  let step = run.next();
  while (!step.done) {
    const errno = stdout.flush();
    if (errno !== undefined) throw new WriteFailure(errno);
    let resume: Resume;
    try {
      resume = yield* waitWithBackpressure(shell, frame, step.value);
    } catch (error) {
      step = run.throw(error);
      continue;
    }
    step = run.next(resume);
  }
  return step.value;
}

/** Program-specific write error messages, as in coreutils. All other programs print `write error`. */
const WRITE_ERROR_MESSAGES: Readonly<Record<string, string>> = {
  head: "error writing 'standard output'",
  tail: "error writing 'standard output'",
  yes: 'standard output',
};

/** Ends a running program whose output could not be written. */
class WriteFailure extends Error {
  readonly errno: Errno;

  constructor(errno: Errno) {
    super(errno);
    this.errno = errno;
  }
}

function printWriteError(shell: Shell, program: string, errno: Errno): void {
  const failed = WRITE_ERROR_MESSAGES[program] ?? 'write error';
  shell.streams.stderr.write(`${program}: ${failed}: ${strerror(errno)}\n`);
}

/** Flushes the output and returns `exitCode`. On a write error, prints it and returns 1. */
export function flushOutput(shell: Shell, name: string, exitCode: number): number {
  const errno = shell.streams.stdout.flush();
  if (errno !== undefined) printWriteError(shell, name, errno);
  shell.streams.stderr.flush();
  return errno === undefined ? exitCode : 1;
}

/** Runs a program to completion and returns its exit code. */
export function* runProgram(
  shell: Shell,
  program: Program,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): ProgramRun {
  const { host, container, cwd } = shell.environment;
  const { columns, rows } = shell.session;
  const frame = enterFrame(shell, 'program', () => ({
    kind: 'program',
    host,
    container,
    cwd,
    env,
    columns,
    rows,
  }));
  let run: ProgramRun | undefined;
  try {
    run = program.run(processOf(shell, frame, args));
    return flushOutput(shell, program.name, yield* drive(shell, frame, run));
  } catch (error) {
    if (error instanceof WriteFailure) printWriteError(shell, program.name, error.errno);
    flushOutput(shell, program.name, 1);
    if (error instanceof WriteFailure) return 1;
    if (error instanceof BrokenPipe) return 141;
    if (isControlFlow(error)) throw error;
    return reportError(shell, program.name, error);
  } finally {
    run?.return(0);
  }
}
