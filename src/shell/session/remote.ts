/** Shells on other hosts: an interactive login, or one command line (`ssh HOST command`, `watch`). */

import { containerKey, exitMessageOf } from '../container.ts';
import { copyEnvironment, loginEnvironment } from '../environment.ts';
import { isDirectory } from '../files.ts';
import { beginFrame, enterFrame, type FrameOf, restoredFrame, waitIn } from '../frames.ts';
import { Interrupted } from '../interrupted.ts';
import type { List } from '../language/syntax.ts';
import type { ContainerView, ProgramRun, ShellEnvironment, SpawnOptions } from '../types.ts';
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
function* runRemotely(
  shell: Shell,
  host: string,
  container: ContainerView | null,
  run: ProgramRun,
): ProgramRun {
  const { current, isResuming } = shell.runtime.scheduler;
  const remotes = current?.remotes ?? [];
  const remoteId = container ? containerKey(host, container.vmid) : host;
  if (!isResuming) remotes.push(remoteId);
  try {
    return yield* run;
  } catch (error) {
    if (!(error instanceof ConnectionLost) || error.host !== remoteId) throw error;
    if (container) return KILLED;
    shell.streams.stderr.write('client_loop: send disconnect: Broken pipe\n');
    return CONNECTION_BROKEN;
  } finally {
    remotes.pop();
  }
}

/**
 * Creates a child shell's environment. A subshell inherits everything; a new or remote shell starts with a login
 * environment.
 */
function environmentOf(shell: Shell, host: string, { newShell, container }: SpawnOptions): ShellEnvironment {
  const { environment } = shell;
  const isLocal = host === environment.host;
  if (isLocal && newShell === undefined && !container) return copyEnvironment(environment);
  const fresh = { ...loginEnvironment(host, environment.pid), programName: newShell ?? 'bash' };
  if (!isLocal) return fresh;
  const inside = { ...fresh, container: container ?? environment.container, cwd: environment.cwd };
  return isDirectory({ ctx: shell.runtime.ctx, ...inside }, inside.cwd) ? inside : { ...inside, cwd: '/' };
}

function spawnEnvironment(shell: Shell, host: string, options: SpawnOptions): ShellEnvironment {
  const environment = environmentOf(shell, host, options);
  return options.env ? { ...environment, env: { ...options.env } } : environment;
}

/** Runs one command line in a child shell on a host and returns its exit code. */
export function* spawn(shell: Shell, host: string, line: string, options: SpawnOptions = {}): ProgramRun {
  const frame = enterFrame(shell, 'spawn', () => ({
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
  const run = shell.runtime.interpret(inner, line);
  try {
    return frame.isLocal ? yield* run : yield* runRemotely(shell, host, frame.environment.container, run);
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
  const { session, runtime } = shell;
  const frame = beginFrame<'login'>(shell, {
    kind: 'login',
    kept: copyEnvironment(session),
    history: session.history,
  });
  const os = runtime.ctx.world.os[host];
  const pid = os ? os.nextPid++ : 1;
  const fresh = loginEnvironment(host, pid);
  const own = { container, history: [], pendingInput: '', env: env ? { ...env } : fresh.env };
  Object.assign(session, fresh, own);
  return frame;
}

/** Runs an interactive shell on another host, or in a container, in the same terminal. */
export function* login(
  shell: Shell,
  host: string,
  container?: ContainerView,
  env?: SpawnOptions['env'],
): ProgramRun {
  const { session, runtime, environment } = shell;
  const savedFrame = restoredFrame(shell, 'login');
  const inside = container ?? (host === environment.host ? environment.container : null);
  const frame = savedFrame ?? enterLogin(shell, host, inside, env);
  try {
    if (!savedFrame && !inside) shell.streams.stdout.write(loginBanner(runtime.ctx, host));
    const inner: Shell = {
      ...shell,
      label: inside ? 'bash' : '-bash',
      environment: session,
      depth: shell.depth + 1,
      frame,
    };
    return yield* runRemotely(shell, host, inside, runPromptLoop(inner));
  } finally {
    Object.assign(session, copyEnvironment(frame.kept), { history: [...frame.history], pendingInput: '' });
    delete shell.frame.inner;
  }
}

/** Reads and runs command lines until `exit`, `logout` or Ctrl-D. */
function* runPromptLoop(shell: Shell): ProgramRun {
  const { session, runtime, streams } = shell;
  const frame = enterFrame(shell, 'conversation', () => ({ kind: 'conversation', list: null }));
  const inner = { ...shell, frame };
  for (;;) {
    try {
      if (!frame.list) {
        const prompt = promptOf(runtime.ctx, session);
        const line = (yield waitIn(frame, { for: 'line' as const, prompt, isCommand: true }))?.line ?? null;
        if (line === null) {
          streams.stdout.write(exitMessageOf(session));
          return session.lastExit;
        }
        frame.list = readCommand(shell, line) ?? null;
      }
      if (frame.list) session.lastExit = yield* runtime.execute(inner, frame.list);
    } catch (error) {
      if (error instanceof ShellExit) return error.exitCode;
      if (!(error instanceof Interrupted)) throw error;
      session.lastExit = 130;
      session.pendingInput = '';
    }
    frame.list = null;
  }
}
