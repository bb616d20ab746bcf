/** Starts and resumes background commands (those that end in `&`). */
import { createDetachedSlot, type FrameOf } from '../frames.ts';
import type { AndOr, ListItem } from '../language/syntax.ts';
import type { ProgramRun, SessionState } from '../types.ts';
import { fork } from './fork.ts';
import { type Shell, type ShellRuntime, sessionShell } from './shell.ts';
import { Pipe } from './streams.ts';
import { runInForkedSubshell } from './subshell.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** The root frame of a background command's coroutine. */
    job: {
      readonly andOr: AndOr;
      readonly label: string;
      readonly depth: number;
      readonly isGuarded: boolean;
    };
  }
}

type RunAndOr = (shell: Shell, andOr: AndOr) => ProgramRun;

function usesTerminalStreams({ streams }: Shell): boolean {
  const { stdin, stdout, stderr } = streams;
  return stdin === 'terminal' && stdout.terminal === 'stdout' && stderr.terminal === 'stderr';
}

/**
 * Starts a command in the background and registers it as a job. It is resumable only if it uses the terminal's
 * streams.
 */
export function startBackground(shell: Shell, item: ListItem, runAndOr: RunAndOr): void {
  const { jobs, ctx } = shell.runtime;
  const os = ctx.world.os[shell.environment.host];
  const pid = os ? os.nextPid++ : 1;
  const stdin = shell.streams.stdin === 'terminal' ? Pipe.of('') : shell.streams.stdin;
  const { label, depth, isGuarded } = shell;
  const root: FrameOf<'job'> = { kind: 'job', andOr: item.andOr, label, depth, isGuarded };
  const isResumable = usesTerminalStreams(shell);
  const frame = isResumable ? root : createDetachedSlot();
  const inner = { ...shell, streams: { ...shell.streams, stdin }, frame };
  const coroutine = fork(shell, {
    session: shell.session.id,
    run: runInForkedSubshell(inner, (own) => runAndOr(own, item.andOr)),
    root: isResumable ? root : undefined,
    ...(isResumable ? {} : { detached: frame }),
    isForeground: false,
  });
  shell.environment.lastBackgroundPid = pid;
  // Report the job only if the interactive shell started it, rather than one of its child processes.
  const isOwn = coroutine.ancestors.length <= 1 && shell.environment === shell.session;
  const job = jobs.add(shell.session.id, { pid, source: item.source, coroutine, isReported: !isOwn });
  if (shell.depth === 0 && isOwn) shell.streams.stderr.write(`[${job.number}] ${pid}\n`);
}

/** Resumes a background command in a copy of the World. */
export function resumeBackground(
  runtime: ShellRuntime,
  session: SessionState,
  root: FrameOf<'job'>,
  runAndOr: RunAndOr,
): ProgramRun {
  const shell = sessionShell(runtime, session, root);
  const { label, depth, isGuarded } = root;
  const streams = { ...shell.streams, stdin: Pipe.of('') };
  return runInForkedSubshell({ ...shell, label, depth, isGuarded, streams }, (own) =>
    runAndOr(own, root.andOr),
  );
}
