/** Handles Ctrl-C, Ctrl-D, Ctrl-Z and Ctrl-L. */
import { Interrupted } from '../interrupted.ts';
import type { SessionState } from '../types.ts';
import { closeSession } from './connection.ts';
import type { Coroutine } from './coroutine.ts';
import type { ControlKey } from './inputs.ts';
import type { ShellRuntime } from './shell.ts';
import { showPrompt, typeKeys } from './typing.ts';

/** Clears the screen and the scrollback. */
const CLEAR_SCREEN = '\x1b[H\x1b[2J\x1b[3J';

/** The raw bytes that a program reading single keys receives. */
const BYTES: Readonly<Record<ControlKey, string>> = {
  'ctrl-c': '\u0003',
  'ctrl-d': '\u0004',
  'ctrl-l': '\u000c',
  'ctrl-z': '\u001a',
};

function interrupt(runtime: ShellRuntime, session: SessionState): void {
  const { scheduler, terminal, ctx } = runtime;
  terminal.show(ctx.world, session.id, 'echo', '^C\n');
  session.typedAhead = [];
  const running = scheduler.foreground(session.id);
  if (running.length > 0) {
    session.mode = 'busy';
    session.promptText = '';
    scheduler.signal(running, () => new Interrupted());
    return;
  }
  session.pendingInput = '';
  session.lastExit = 130;
  showPrompt(runtime, session);
}

/** Sends end of input to the reading program. At the prompt, the shell logs out. */
function endInput(runtime: ShellRuntime, session: SessionState): void {
  const { scheduler, terminal, ctx } = runtime;
  const reader = scheduler.reader(session.id);
  if (reader) {
    terminal.show(ctx.world, session.id, 'echo', '\n');
    session.mode = 'busy';
    session.promptText = '';
    scheduler.answer(reader, null);
  } else if (session.mode === 'prompt' && session.pendingInput !== '') {
    terminal.show(ctx.world, session.id, 'stderr', '\n-bash: syntax error: unexpected end of file\n');
    session.pendingInput = '';
    session.lastExit = 2;
    showPrompt(runtime, session);
  } else if (session.mode === 'prompt') {
    terminal.show(ctx.world, session.id, 'echo', '\nlogout\n');
    closeSession(runtime, session);
  }
}

function isForJob({ wait }: Coroutine): boolean {
  return wait?.for === 'condition' && wait.isForJob === true;
}

function suspend(runtime: ShellRuntime, session: SessionState): void {
  const { scheduler, jobs, terminal, ctx } = runtime;
  const running = scheduler.foreground(session.id).filter((coroutine) => !isForJob(coroutine));
  const [root] = running;
  if (scheduler.foreground(session.id).length > 0) terminal.show(ctx.world, session.id, 'echo', '^Z\n');
  if (!root) return;
  for (const coroutine of running) {
    coroutine.isStopped = true;
    coroutine.isForeground = false;
  }
  const known = jobs.of(session.id).find((job) => running.includes(job.coroutine));
  const os = ctx.world.os[session.host];
  const job =
    known ??
    jobs.add(session.id, {
      pid: os ? os.nextPid++ : 1,
      source: session.history.at(-1) ?? '',
      coroutine: root,
      isReported: false,
    });
  terminal.show(ctx.world, session.id, 'stdout', `\n${jobs.describe(session.id, job)}`);
  session.lastExit = 148;
  if (scheduler.foreground(session.id).length === 0) showPrompt(runtime, session);
}

/** Handles a control key in a session. */
export function pressKey(runtime: ShellRuntime, sessionId: string, key: ControlKey): void {
  const session = runtime.ctx.world.shell.sessions[sessionId];
  if (!session || session.mode === 'closed') return;
  if (typeKeys(runtime, sessionId, BYTES[key])) return;
  if (key === 'ctrl-c') interrupt(runtime, session);
  else if (key === 'ctrl-d') endInput(runtime, session);
  else if (key === 'ctrl-z') suspend(runtime, session);
  else {
    runtime.terminal.show(runtime.ctx.world, sessionId, 'stdout', CLEAR_SCREEN);
    runtime.terminal.show(runtime.ctx.world, sessionId, 'prompt', session.promptText);
  }
}
