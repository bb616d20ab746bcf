/** Opens, closes and reconnects terminal sessions. */

import type { Lang } from '../../i18n/language.ts';
import { takePid } from '../../simulator/os/units.ts';
import { loginEnvironment } from '../environment.ts';
import type { SessionState, ShellWorld } from '../types.ts';
import { loginBanner } from './banner.ts';
import { consoleNote } from './console-note.ts';
import { recordLogin, recordLogout } from './logins.ts';
import { ConnectionLost, type Machine } from './shell.ts';
import { showPrompt } from './typing.ts';

declare module '../../simulator/kernel/types.ts' {
  interface TimerMap {
    /** Ends a host's sessions because it has failed or is shutting down. */
    'shell.hang-up': { host: string; reason: 'lost' | 'closed' };
    'shell.reconnect': { host: string };
  }
}

const DEFAULT_COLUMNS = 100;
const DEFAULT_ROWS = 30;

interface Opening {
  readonly session: string;
  readonly host: string;
  readonly columns?: number | undefined;
  readonly rows?: number | undefined;
  readonly lang?: Lang | undefined;
}

export function newSession(
  openedAtMs: number,
  { session, host, columns, rows, lang }: Opening,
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
export function openSession(machine: Machine, opening: Opening): void {
  const { world } = machine.ctx;
  const before = world.shell.sessions[opening.session];
  if (before && opening.lang) Object.assign(before, { readerLang: opening.lang, isOnPage: true });
  if (before && before.mode !== 'closed') {
    if (before.isUnused)
      Object.assign(before, {
        columns: opening.columns ?? before.columns,
        rows: opening.rows ?? before.rows,
      });
    completeLogin(world, before);
    return;
  }
  const session = newSession(machine.ctx.nowMs, opening, before);
  world.shell.sessions[session.id] = session;
  const os = world.os[session.host];
  if (os?.boot !== 'up') {
    machine.terminal.show(
      world,
      session.id,
      'stderr',
      consoleNote(session, os?.bootProblem ? 'stuck' : (os?.boot ?? 'off')),
    );
    return;
  }
  greet(machine, session);
  completeLogin(world, session);
}

function greet(machine: Machine, session: SessionState): void {
  session.isUnused = true;
  machine.terminal.show(machine.ctx.world, session.id, 'stdout', loginBanner(machine.ctx, session.host));
  showPrompt(machine, session);
}

/** A reconnected console gets its process only on first use, so that stored runs keep their process IDs. */
export function completeLogin(world: ShellWorld, session: SessionState | undefined): void {
  const os = session && world.os[session.host];
  if (!os || !session.isUnused || session.mode === 'closed') return;
  delete session.isUnused;
  session.pid = takePid(os);
  recordLogin(world, session.id, session.host);
}

/** Brings back the prompt on the console of a host that has booted. */
export function reconnect(machine: Machine, host: string): void {
  const { world, nowMs } = machine.ctx;
  const before = world.shell.sessions[host];
  if (before?.mode !== 'closed' || world.os[host]?.boot !== 'up') return;
  const session = newSession(nowMs, { session: host, host }, before);
  world.shell.sessions[host] = session;
  machine.terminal.show(world, host, 'stdout', consoleNote(session, 'up'));
  greet(machine, session);
}

/** Ends a session and kills everything running in it. */
export function closeSession(machine: Machine, session: SessionState): void {
  machine.scheduler.kill(machine.ctx, machine.scheduler.of(session.id), 129);
  machine.jobs.forget(session.id);
  recordLogout(machine.ctx.world, session.id);
  session.mode = 'closed';
  session.promptText = '';
  session.pendingInput = '';
  session.typedAhead = [];
}

/** Ends the sessions of a host that has failed or is shutting down, and interrupts remote commands running on it. */
export function loseHost(machine: Machine, host: string, reason: 'lost' | 'closed'): void {
  const { world } = machine.ctx;
  for (const session of Object.values(world.shell.sessions)) {
    if (session.home !== host || session.mode === 'closed') continue;
    closeSession(machine, session);
    const note = consoleNote(session, reason === 'lost' ? 'lost' : 'shutting-down');
    machine.terminal.show(world, session.id, 'stderr', `\n${note}`);
  }
  const remote = machine.scheduler.all().filter((strand) => strand.remotes.includes(host));
  machine.scheduler.signal(remote, () => new ConnectionLost(host));
}
