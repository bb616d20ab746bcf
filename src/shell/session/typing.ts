/** Routes keyboard input to the prompt or to a running program, and buffers lines typed ahead. */
import type { FrameOf } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import type { List } from '../language/syntax.ts';
import type { Run, SessionState, Wait } from '../types.ts';
import { noteIgnoredSettings } from './ignored-settings.ts';
import { promptOf } from './prompt.ts';
import { readCommand } from './read-command.ts';
import { reportError } from './report-error.ts';
import { isControlFlow, Jump, type Machine, ShellExit, sessionShell } from './shell.ts';
import type { Strand } from './strand.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** A command line entered at the prompt, and the host it was typed on. */
    line: { readonly list: List; readonly source: string; readonly host: string };
  }
}

function show(
  machine: Machine,
  session: SessionState,
  stream: 'prompt' | 'echo' | 'stdout',
  text: string,
): void {
  machine.terminal.show(machine.ctx.world, session.id, stream, text);
}

function setMode(session: SessionState, mode: SessionState['mode'], promptText: string): void {
  session.mode = mode;
  session.promptText = promptText;
}

/** Shows the prompt and waits for a command; lines typed ahead are taken at once. */
export function showPrompt(machine: Machine, session: SessionState): void {
  for (;;) {
    show(machine, session, 'stdout', machine.jobs.takeEnded(session.id));
    const prompt = promptOf(machine.ctx, session);
    setMode(session, 'prompt', prompt);
    show(machine, session, 'prompt', prompt);
    const line = session.typedAhead.shift();
    if (line === undefined) return;
    show(machine, session, 'echo', `${line}\n`);
    if (takeCommand(machine, session, line)) return;
  }
}

/** Processes a line as all or part of a command. Returns true if a command was started. */
function takeCommand(machine: Machine, session: SessionState, line: string): boolean {
  const shell = sessionShell(machine, session);
  const list = readCommand(shell, line);
  if (!list || list.length === 0) return false;
  setMode(session, 'busy', '');
  const source = session.history.at(-1) ?? line;
  const { ctx } = machine;
  const tell = () => ctx.emit('shell.command', { session: session.id, line: source }, session.host);
  const cause = ctx.because(undefined, tell);
  const root: FrameOf<'line'> = { kind: 'line', list, source, host: session.host };
  const run = runLine(machine, session, root);
  machine.scheduler.start(ctx, { session: session.id, root, run, isForeground: true, cause });
  return true;
}

/** Runs one command line of the prompt; `exit` ends the session with it. */
export function* runLine(machine: Machine, session: SessionState, root: FrameOf<'line'>): Run {
  const shell = sessionShell(machine, session, root);
  const { list, source: line, host } = root;
  let exitCode = 0;
  let isLeaving = false;
  try {
    exitCode = yield* machine.execute(shell, list);
  } catch (error) {
    if (error instanceof Interrupted) exitCode = error.exitCode;
    else if (error instanceof ShellExit) {
      exitCode = error.exitCode;
      isLeaving = true;
    } else if (!isControlFlow(error)) exitCode = reportError(shell, 'bash', error);
    else if (!(error instanceof Jump)) throw error;
  }
  noteIgnoredSettings(shell);
  session.lastExit = exitCode;
  if (isLeaving) setMode(session, 'closed', '');
  machine.ctx.emit('shell.command-ended', { session: session.id, line, exitCode }, host);
  return exitCode;
}

function isRaw({ wait }: Strand): boolean {
  return wait?.for === 'line' && wait.isRaw === true;
}

/** Gives bytes to a program that reads single keys; false when none does. */
export function typeKeys(machine: Machine, sessionId: string, data: string): boolean {
  const reader = machine.scheduler.reader(sessionId);
  if (!reader || !isRaw(reader)) return false;
  machine.scheduler.answer(reader, data);
  return true;
}

/** Delivers a typed line to the reading program or the prompt, or buffers it. */
export function typeLine(machine: Machine, sessionId: string, text: string): void {
  const session = machine.ctx.world.shell.sessions[sessionId];
  if (!session || session.mode === 'closed') return;
  if (typeKeys(machine, sessionId, `${text}\r`)) return;
  const reader = machine.scheduler.reader(sessionId);
  if (reader) {
    show(machine, session, 'echo', session.mode === 'secret' ? '\n' : `${text}\n`);
    setMode(session, 'busy', '');
    machine.scheduler.answer(reader, text);
  } else if (session.mode === 'prompt') {
    show(machine, session, 'echo', `${text}\n`);
    if (!takeCommand(machine, session, text)) showPrompt(machine, session);
  } else {
    session.typedAhead.push(text);
  }
}

/** The scheduler's access to the keyboard. */
export const lineSource = {
  /** Shows the prompt. Returns a line that was typed ahead, null for a background command, or undefined to wait. */
  request(
    machine: Machine,
    strand: Strand,
    wait: Wait & { readonly for: 'line' },
  ): string | null | undefined {
    const session = machine.ctx.world.shell.sessions[strand.session];
    if (!session || !strand.isForeground) return null;
    if (wait.isRaw) {
      setMode(session, 'keys', '');
      const early = session.typedAhead.shift();
      return early === undefined ? undefined : `${early}\r`;
    }
    const prompt = wait.prompt ?? '';
    show(machine, session, 'prompt', prompt);
    setMode(session, wait.isCommand ? 'prompt' : wait.secret ? 'secret' : 'question', prompt);
    const line = session.typedAhead.shift();
    if (line === undefined) return undefined;
    show(machine, session, 'echo', wait.secret ? '\n' : `${line}\n`);
    setMode(session, 'busy', '');
    return line;
  },

  /** Shows the prompt again when the last foreground coroutine has ended. */
  ended(machine: Machine, strand: Strand): void {
    const session = machine.ctx.world.shell.sessions[strand.session];
    if (!session || session.mode === 'closed' || !strand.isForeground) return;
    if (machine.scheduler.foreground(session.id).length === 0) showPrompt(machine, session);
  },
};
