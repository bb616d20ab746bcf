/** Opens, closes and reconnects terminal sessions. */

import type { Lang } from '#i18n/language.ts';
import { allocatePid } from '#simulator/os/units.ts';
import { loginEnvironment } from '../environment.ts';
import type { SessionState, ShellWorld } from '../types.ts';
import { loginBanner } from './banner.ts';
import { consoleNote } from './console-note.ts';
import { recordLogin, recordLogout } from './logins.ts';
import { ConnectionLost, type ShellRuntime } from './shell.ts';
import { showPrompt } from './typing.ts';

declare module '#simulator/kernel/types.ts' {
  interface TimerMap {
    /** Ends a host's sessions because it has failed or is shutting down. */
    'shell.hang-up': { host: string; reason: 'lost' | 'closed' };
    'shell.reconnect': { host: string };
  }
}

const DEFAULT_COLUMNS = 100;
const DEFAULT_ROWS = 30;

interface SessionOptions {
  readonly session: string;
  readonly host: string;
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  readonly lang?: Lang | undefined;
}

/**
 * Creates a session that is not logged in yet. `before` is the terminal's previous session, from which it inherits
 * the size, the language and, on the same host, the history.
 */
export function newSession(
  openedAtMs: number,
  { session, host, columns, rows, lang }: SessionOptions,
  before: SessionState | undefined,
): SessionState {
  return {
    ...loginEnvironment(host, 1),
    id: session,
    home: host,
    openedAtMs,
    history: before?.home === host ? before.history : [],
    mode: 'closed',
    promptText: '',
    pendingInput: '',
    typedAhead: [],
    columns: columns ?? before?.columns ?? DEFAULT_COLUMNS,
    rows: rows ?? before?.rows ?? DEFAULT_ROWS,
    readerLang: lang ?? before?.readerLang ?? 'en',
    ...((lang || before?.isOnPage) && { isOnPage: true }),
  };
}

/** Logs in as root. An open session is reused with the new language. If the host is not up, prints a note instead. */
export function openSession(runtime: ShellRuntime, options: SessionOptions): void {
  const { world } = runtime.ctx;
  const before = world.shell.sessions[options.session];
  if (before && options.lang) Object.assign(before, { readerLang: options.lang, isOnPage: true });
  if (before && before.mode !== 'closed') {
    if (before.isUnused)
      Object.assign(before, {
        columns: options.columns ?? before.columns,
        rows: options.rows ?? before.rows,
      });
    completeLogin(world, before);
    return;
  }
  const session = newSession(runtime.ctx.nowMs, options, before);
  world.shell.sessions[session.id] = session;
  const os = world.os[session.host];
  if (os?.boot !== 'up') {
    runtime.terminal.show(
      world,
      session.id,
      'stderr',
      consoleNote(session, os?.bootProblem ? 'stuck' : (os?.boot ?? 'off')),
    );
    return;
  }
  greet(runtime, session);
  completeLogin(world, session);
}

function greet(runtime: ShellRuntime, session: SessionState): void {
  session.isUnused = true;
  runtime.terminal.show(runtime.ctx.world, session.id, 'stdout', loginBanner(runtime.ctx, session.host));
  showPrompt(runtime, session);
}

/**
 * Allocates the shell's process ID and records the login, unless already done. After a reconnect this waits until the
 * console is first used, so that saved runs keep their process IDs.
 */
export function completeLogin(world: ShellWorld, session: SessionState | undefined): void {
  const os = session && world.os[session.host];
  if (!os || !session.isUnused || session.mode === 'closed') return;
  delete session.isUnused;
  session.pid = allocatePid(os);
  recordLogin(world, session.id, session.host);
}

/** Brings back the prompt on the console of a host that has booted. */
export function reconnect(runtime: ShellRuntime, host: string): void {
  const { world, nowMs } = runtime.ctx;
  const before = world.shell.sessions[host];
  if (before?.mode !== 'closed' || world.os[host]?.boot !== 'up') return;
  const session = newSession(nowMs, { session: host, host }, before);
  world.shell.sessions[host] = session;
  runtime.terminal.show(world, host, 'stdout', consoleNote(session, 'up'));
  greet(runtime, session);
}

/** Ends a session and kills everything running in it. */
export function closeSession(runtime: ShellRuntime, session: SessionState): void {
  runtime.scheduler.kill(runtime.ctx, runtime.scheduler.of(session.id), 129);
  runtime.jobs.clearSession(session.id);
  recordLogout(runtime.ctx.world, session.id);
  session.mode = 'closed';
  session.promptText = '';
  session.pendingInput = '';
  session.typedAhead = [];
}

/** Ends the sessions of a host that has failed or is shutting down, and interrupts remote commands running on it. */
export function disconnectHost(runtime: ShellRuntime, host: string, reason: 'lost' | 'closed'): void {
  const { world } = runtime.ctx;
  for (const session of Object.values(world.shell.sessions)) {
    if (session.home !== host || session.mode === 'closed') continue;
    closeSession(runtime, session);
    const note = consoleNote(session, reason === 'lost' ? 'lost' : 'shutting-down');
    runtime.terminal.show(world, session.id, 'stderr', `\n${note}`);
  }
  const remote = runtime.scheduler.all().filter((coroutine) => coroutine.remotes.includes(host));
  runtime.scheduler.signal(remote, () => new ConnectionLost(host));
}
