/** Routes keyboard input to the prompt or to a running program, and buffers lines typed ahead. */
import { updateStorageWarnings } from '#simulator/storage/status-daemon.ts';
import type { FrameOf } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import type { List } from '../language/syntax.ts';
import type { ProgramRun, SessionState, Wait } from '../types.ts';
import type { Coroutine } from './coroutine.ts';
import { noteIgnoredSettings } from './ignored-settings.ts';
import { promptOf } from './prompt.ts';
import { readCommand } from './read-command.ts';
import { reportError } from './report-error.ts';
import { isControlFlow, Jump, ShellExit, type ShellRuntime, sessionShell } from './shell.ts';
import { noteUnknownName } from './suggestions.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** A command line entered at the prompt, and the host it was typed on. */
    line: { readonly list: List; readonly source: string; readonly host: string };
  }
}

function show(
  runtime: ShellRuntime,
  session: SessionState,
  stream: 'prompt' | 'echo' | 'stdout',
  text: string,
): void {
  runtime.terminal.show(runtime.ctx.world, session.id, stream, text);
}

function setMode(session: SessionState, mode: SessionState['mode'], promptText: string): void {
  session.mode = mode;
  session.promptText = promptText;
}

/** Shows the prompt and waits for a command; lines typed ahead are taken at once. */
export function showPrompt(runtime: ShellRuntime, session: SessionState): void {
  for (;;) {
    show(runtime, session, 'stdout', runtime.jobs.takeEnded(session.id));
    const prompt = promptOf(runtime.ctx, session);
    setMode(session, 'prompt', prompt);
    show(runtime, session, 'prompt', prompt);
    const line = session.typedAhead.shift();
    if (line === undefined) return;
    show(runtime, session, 'echo', `${line}\n`);
    if (takeCommand(runtime, session, line)) return;
  }
}

/** Processes a line as all or part of a command. Returns true if a command was started. */
function takeCommand(runtime: ShellRuntime, session: SessionState, line: string): boolean {
  const shell = sessionShell(runtime, session);
  const list = readCommand(shell, line);
  if (!list || list.length === 0) return false;
  setMode(session, 'busy', '');
  const source = session.history.at(-1) ?? line;
  const { ctx } = runtime;
  const emitCommand = () => ctx.emit('shell.command', { session: session.id, line: source }, session.host);
  const cause = ctx.because(undefined, emitCommand);
  const root: FrameOf<'line'> = { kind: 'line', list, source, host: session.host };
  const run = runLine(runtime, session, root);
  runtime.scheduler.start(ctx, { session: session.id, root, run, isForeground: true, cause });
  return true;
}

/** Runs a command line entered at the prompt. If it calls `exit`, the session is closed. */
export function* runLine(runtime: ShellRuntime, session: SessionState, root: FrameOf<'line'>): ProgramRun {
  const shell = sessionShell(runtime, session, root);
  const { list, source: line, host } = root;
  let exitCode = 0;
  let isLeaving = false;
  try {
    exitCode = yield* runtime.execute(shell, list);
  } catch (error) {
    if (error instanceof Interrupted) exitCode = error.exitCode;
    else if (error instanceof ShellExit) {
      exitCode = error.exitCode;
      isLeaving = true;
    } else if (!isControlFlow(error)) exitCode = reportError(shell, 'bash', error);
    else if (!(error instanceof Jump)) throw error;
  }
  if (exitCode !== 0) noteUnknownName(shell, line);
  noteIgnoredSettings(shell);
  session.lastExit = exitCode;
  if (isLeaving) setMode(session, 'closed', '');
  updateStorageWarnings(runtime.ctx);
  runtime.ctx.emit('shell.command-ended', { session: session.id, line, exitCode }, host);
  return exitCode;
}

function isRaw({ wait }: Coroutine): boolean {
  return wait?.for === 'line' && wait.isRaw === true;
}

/** Gives bytes to a program that reads single keys; false when none does. */
export function typeKeys(runtime: ShellRuntime, sessionId: string, data: string): boolean {
  const reader = runtime.scheduler.reader(sessionId);
  if (!reader || !isRaw(reader)) return false;
  runtime.scheduler.answer(reader, data);
  return true;
}

/** Delivers a typed line to the reading program or the prompt, or buffers it. */
export function typeLine(runtime: ShellRuntime, sessionId: string, text: string): void {
  const session = runtime.ctx.world.shell.sessions[sessionId];
  if (!session || session.mode === 'closed') return;
  if (typeKeys(runtime, sessionId, `${text}\r`)) return;
  const reader = runtime.scheduler.reader(sessionId);
  if (reader) {
    show(runtime, session, 'echo', session.mode === 'secret' ? '\n' : `${text}\n`);
    setMode(session, 'busy', '');
    runtime.scheduler.answer(reader, text);
  } else if (session.mode === 'prompt') {
    show(runtime, session, 'echo', `${text}\n`);
    if (!takeCommand(runtime, session, text)) showPrompt(runtime, session);
  } else {
    session.typedAhead.push(text);
  }
}

/** The scheduler's access to the keyboard. */
export const lineSource = {
  /** Shows the prompt. Returns a line that was typed ahead, null for a background command, or undefined to wait. */
  request(
    runtime: ShellRuntime,
    coroutine: Coroutine,
    wait: Wait & { readonly for: 'line' },
  ): string | null | undefined {
    const session = runtime.ctx.world.shell.sessions[coroutine.session];
    if (!session || !coroutine.isForeground) return null;
    if (wait.isRaw) {
      setMode(session, 'keys', '');
      const early = session.typedAhead.shift();
      return early === undefined ? undefined : `${early}\r`;
    }
    const prompt = wait.prompt ?? '';
    show(runtime, session, 'prompt', prompt);
    setMode(session, wait.isCommand ? 'prompt' : wait.secret ? 'secret' : 'question', prompt);
    const line = session.typedAhead.shift();
    if (line === undefined) return undefined;
    show(runtime, session, 'echo', wait.secret ? '\n' : `${line}\n`);
    setMode(session, 'busy', '');
    return line;
  },

  /** Shows the prompt again when the last foreground coroutine has ended. */
  ended(runtime: ShellRuntime, coroutine: Coroutine): void {
    const session = runtime.ctx.world.shell.sessions[coroutine.session];
    if (!session || session.mode === 'closed' || !coroutine.isForeground) return;
    if (runtime.scheduler.foreground(session.id).length === 0) showPrompt(runtime, session);
  },
};
