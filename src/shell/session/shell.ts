/** The context in which a shell executes commands, and the exceptions it uses for control flow. */

import { createDetachedSlot, type FrameSlot } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import type { List } from '../language/syntax.ts';
import { COST, chargeWork, countStoredText, LimitExceeded } from '../limits.ts';
import type { ProgramTable } from '../programs/program-table.ts';
import type { ProgramRun, SessionState, ShellContext, ShellEnvironment } from '../types.ts';
import type { Jobs } from './jobs.ts';
import type { Scheduler } from './scheduler.ts';
import type { Output, Streams } from './streams.ts';
import type { Terminal } from './terminal.ts';

/** The services shared by all shells of a simulation. They are not part of the World, but can be rebuilt from it. */
export interface ShellRuntime {
  /** The context of the handler that is currently running. */
  ctx: ShellContext;
  readonly programs: ProgramTable;
  readonly builtins: ReadonlyMap<string, Builtin>;
  readonly scheduler: Scheduler;
  readonly terminal: Terminal;
  readonly jobs: Jobs;
  /**
   * Parses and runs `source` in this shell. A syntax error is printed and gives exit code 2; `exit` ends only
   * `source`.
   */
  readonly interpret: (shell: Shell, source: string) => ProgramRun;
  /** Runs a parsed list in this shell; `exit` throws `ShellExit`. */
  readonly execute: (shell: Shell, list: List) => ProgramRun;
  /** Sends a signal to a service's process. Prints an error and returns false if there is no such process. */
  readonly killProcess: (shell: Shell, pid: number, signal: number) => boolean;
}

export interface Shell {
  readonly runtime: ShellRuntime;
  readonly session: SessionState;
  readonly environment: ShellEnvironment;
  readonly streams: Streams;
  /** The prefix of error messages: `-bash` for a login shell, `bash: line 1` for a non-interactive one. */
  readonly label: string;
  /** Whether the exit code is being tested, so that `set -e` must ignore it. */
  readonly isGuarded: boolean;
  /** The nesting depth of function calls and `$(…)`. */
  readonly depth: number;
  /** The slot in which the next command stores its frame, so that it can be resumed. */
  readonly frame: FrameSlot;
}

/** A command that is part of the shell. */
export interface Builtin {
  readonly name: string;
  readonly run: (shell: Shell, args: readonly string[]) => ProgramRun;
  /** Whether it can safely be restarted on resume: it has no visible effect before it waits or runs other commands. */
  readonly isResumable?: boolean;
}

/** Thrown by `exit`. Ends the current shell or subshell. */
export class ShellExit extends Error {
  readonly exitCode: number;

  constructor(exitCode: number) {
    super('exit');
    this.exitCode = exitCode;
  }
}

/** Thrown by `return`, `break` and `continue` to unwind to the enclosing function or loop. */
export class Jump extends Error {
  readonly kind: 'return' | 'break' | 'continue';
  /** The exit code for `return`; otherwise the number of loops still to unwind. */
  readonly count: number;

  constructor(kind: Jump['kind'], count: number) {
    super(kind);
    this.kind = kind;
    this.count = count;
  }
}

/** Thrown when the connection to a remote command's host is lost. */
export class ConnectionLost extends Error {
  readonly host: string;

  constructor(host: string) {
    super('connection lost');
    this.host = host;
  }
}

/** Whether an exception is shell control flow, which programs and loops must rethrow unchanged. */
export function isControlFlow(error: unknown): boolean {
  return (
    error instanceof ShellExit ||
    error instanceof Jump ||
    error instanceof LimitExceeded ||
    error instanceof ConnectionLost ||
    error instanceof Interrupted
  );
}

/** Prints `-bash: TEXT` on standard error. */
export function printError(shell: Shell, text: string): void {
  shell.streams.stderr.write(`${shell.label}: ${text}\n`);
}

/** Creates streams connected to the session's terminal. */
export function terminalStreams(runtime: ShellRuntime, session: string): Streams {
  const output = (stream: 'stdout' | 'stderr'): Output => ({
    isTty: true,
    isFull: false,
    terminal: stream,
    write(text) {
      chargeWork(text.length * COST.shownCharacter, 'too much output for the terminal');
      countStoredText(runtime.ctx.world.shell, text);
      runtime.terminal.show(runtime.ctx.world, session, stream, text);
    },
    flush: () => undefined,
  });
  return { stdin: 'terminal', stdout: output('stdout'), stderr: output('stderr') };
}

/** Creates a session's interactive shell. Its commands can be resumed only if `frame` is given. */
export function sessionShell(
  runtime: ShellRuntime,
  session: SessionState,
  frame: FrameSlot = createDetachedSlot(),
): Shell {
  return {
    runtime,
    session,
    environment: session,
    streams: terminalStreams(runtime, session.id),
    label: '-bash',
    isGuarded: false,
    depth: 0,
    frame,
  };
}
