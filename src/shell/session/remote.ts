/** Shells on other hosts: an interactive login, or one command line (`ssh HOST command`, `watch`). */

import { containerPlace, farewellOf } from '../container.ts';
import { copyEnvironment, loginEnvironment } from '../environment.ts';
import { isDirectory } from '../files.ts';
import { begin, enter, type FrameOf, recall, waitIn } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import type { List } from '../language/syntax.ts';
import type { ContainerView, Run, ShellEnvironment, SpawnOptions } from '../types.ts';
import { loginBanner } from './banner.ts';
import { promptOf } from './prompt.ts';
import { readCommand } from './read-command.ts';
import { ConnectionLost, type Shell, ShellExit } from './shell.ts';
import { CallbackOutput } from './streams.ts';

declare module '../frames.ts' {
  interface FrameMap {
    spawn: { readonly isLocal: boolean; readonly environment: ShellEnvironment };
    /** The session's previous environment and history, restored when the login ends. */
    login: { readonly kept: ShellEnvironment; readonly history: string[] };
    /** The running command line; null while waiting for input. */
    conversation: { list: List | null };
  }
}

/** `ssh`'s exit code when the connection broke. */
const CONNECTION_BROKEN = 255;
/** The exit code of a process that was killed with its container. */
const KILLED = 137;

/** Runs commands on another host or in a container, and ends them if that goes down. */
function* across(shell: Shell, host: string, container: ContainerView | null, run: Run): Run {
  const { current, isResuming } = shell.machine.scheduler;
  const remotes = current?.remotes ?? [];
  const place = container ? containerPlace(host, container.vmid) : host;
  if (!isResuming) remotes.push(place);
  try {
    return yield* run;
  } catch (error) {
    if (!(error instanceof ConnectionLost) || error.host !== place) throw error;
    if (container) return KILLED;
    shell.streams.stderr.write('client_loop: send disconnect: Broken pipe\n');
    return CONNECTION_BROKEN;
  } finally {
    remotes.pop();
  }
}

/** A subshell inherits the whole environment. A new or remote shell starts with a login environment. */
function environmentOf(shell: Shell, host: string, { newShell, container }: SpawnOptions): ShellEnvironment {
  const { environment } = shell;
  const isLocal = host === environment.host;
  if (isLocal && newShell === undefined && !container) return copyEnvironment(environment);
  const fresh = { ...loginEnvironment(host, environment.pid), programName: newShell ?? 'bash' };
  if (!isLocal) return fresh;
  const inside = { ...fresh, container: container ?? environment.container, cwd: environment.cwd };
  return isDirectory({ ctx: shell.machine.ctx, ...inside }, inside.cwd) ? inside : { ...inside, cwd: '/' };
}

function spawnEnvironment(shell: Shell, host: string, options: SpawnOptions): ShellEnvironment {
  const environment = environmentOf(shell, host, options);
  return options.env ? { ...environment, env: { ...options.env } } : environment;
}

/** Runs one command line in a child shell on a host and returns its exit code. */
export function* spawn(shell: Shell, host: string, line: string, options: SpawnOptions = {}): Run {
  const frame = enter(shell, 'spawn', () => ({
    kind: 'spawn',
    isLocal: host === shell.environment.host && !options.container,
    environment: spawnEnvironment(shell, host, options),
  }));
  const output = options.capture && new CallbackOutput(options.capture);
  const inner: Shell = {
    ...shell,
    label: `${options.newShell ?? 'bash'}: line 1`,
    depth: shell.depth + 1,
    environment: frame.environment,
    streams: output
      ? { ...shell.streams, stdout: output, ...(options.leavesErrors ? {} : { stderr: output }) }
      : shell.streams,
    frame,
  };
  const run = shell.machine.interpret(inner, line);
  try {
    return frame.isLocal ? yield* run : yield* across(shell, host, frame.environment.container, run);
  } finally {
    delete shell.frame.inner;
  }
}

/** Saves the session's environment in a frame and replaces it with a new login environment. */
function enterLogin(
  shell: Shell,
  host: string,
  container: ContainerView | null,
  env: SpawnOptions['env'],
): FrameOf<'login'> {
  const { session, machine } = shell;
  const frame = begin<'login'>(shell, {
    kind: 'login',
    kept: copyEnvironment(session),
    history: session.history,
  });
  const os = machine.ctx.world.os[host];
  const pid = os ? os.nextPid++ : 1;
  const fresh = loginEnvironment(host, pid);
  const own = { container, history: [], pendingInput: '', env: env ? { ...env } : fresh.env };
  Object.assign(session, fresh, own);
  return frame;
}

/** An interactive shell on another host, or in a container, in the same terminal. */
export function* login(
  shell: Shell,
  host: string,
  container?: ContainerView,
  env?: SpawnOptions['env'],
): Run {
  const { session, machine, environment } = shell;
  const kept = recall(shell, 'login');
  const inside = container ?? (host === environment.host ? environment.container : null);
  const frame = kept ?? enterLogin(shell, host, inside, env);
  try {
    if (!kept && !inside) shell.streams.stdout.write(loginBanner(machine.ctx, host));
    const inner: Shell = {
      ...shell,
      label: inside ? 'bash' : '-bash',
      environment: session,
      depth: shell.depth + 1,
      frame,
    };
    return yield* across(shell, host, inside, converse(inner));
  } finally {
    Object.assign(session, copyEnvironment(frame.kept), { history: [...frame.history], pendingInput: '' });
    delete shell.frame.inner;
  }
}

/** Reads and runs command lines until `exit`, `logout` or Ctrl-D. */
function* converse(shell: Shell): Run {
  const { session, machine, streams } = shell;
  const frame = enter(shell, 'conversation', () => ({ kind: 'conversation', list: null }));
  const inner = { ...shell, frame };
  for (;;) {
    try {
      if (!frame.list) {
        const prompt = promptOf(machine.ctx, session);
        const line = (yield waitIn(frame, { for: 'line' as const, prompt, isCommand: true }))?.line ?? null;
        if (line === null) {
          streams.stdout.write(farewellOf(session));
          return session.lastExit;
        }
        frame.list = readCommand(shell, line) ?? null;
      }
      if (frame.list) session.lastExit = yield* machine.execute(inner, frame.list);
    } catch (error) {
      if (error instanceof ShellExit) return error.exitCode;
      if (!(error instanceof Interrupted)) throw error;
      session.lastExit = 130;
      session.pendingInput = '';
    }
    frame.list = null;
  }
}
