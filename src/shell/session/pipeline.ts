/** Runs the stages of a pipeline concurrently, each in its own subshell and coroutine. */
import { enterFrame, type Frame, type FrameOf, waitIn } from '../frames.ts';
import type { Command } from '../language/syntax.ts';
import type { ProgramRun } from '../types.ts';
import { type Coroutine, endedCoroutine } from './coroutine.ts';
import { fork } from './fork.ts';
import { isControlFlow, type Shell } from './shell.ts';
import { BrokenPipe, Pipe, type PipeState, pipeState } from './streams.ts';
import { runInForkedSubshell } from './subshell.ts';

declare module '../frames.ts' {
  interface FrameMap {
    /** A running pipeline. `exits` holds each stage's exit code, or null while the stage still runs. */
    stages: { readonly coroutines: number[]; readonly pipes: PipeState[]; readonly exits: (number | null)[] };
    /** The root frame of a stage's coroutine. The pipeline resumes it. */
    stage: Record<never, never>;
  }
}

/** One stage: its pipeline's frame, its position and the command to run. */
interface PipelineStage {
  readonly of: FrameOf<'stages'>;
  readonly index: number;
  readonly run: (shell: Shell) => ProgramRun;
}

/** Runs the stages of a pipeline. Returns the last one's exit code or, with `pipefail`, the last non-zero one. */
export function* executeStages(
  shell: Shell,
  commands: readonly Command[],
  runCommand: (shell: Shell, command: Command) => ProgramRun,
): ProgramRun {
  const frame = enterFrame(shell, 'stages', () => ({
    kind: 'stages',
    coroutines: [],
    pipes: commands.slice(1).map(() => pipeState()),
    exits: commands.map(() => null),
  }));
  const pipes = frame.pipes.map((state) => new Pipe(state));
  const coroutines = commands.map((command, index) => {
    const stdin = pipes[index - 1] ?? shell.streams.stdin;
    const streams = { ...shell.streams, stdin, stdout: pipes[index] ?? shell.streams.stdout };
    const run = (inner: Shell) => runCommand(inner, command);
    return startStage({ ...shell, streams }, { of: frame, index, run }, pipes[index]);
  });
  return yield* join(shell, frame, coroutines);
}

/** Starts a stage, or resumes it from its saved state. */
function startStage(shell: Shell, stage: PipelineStage, output: Pipe | undefined): Coroutine {
  const { scheduler } = shell.runtime;
  const session = shell.session.id;
  const savedId = stage.of.coroutines[stage.index];
  const runFrom = (root: Frame) => runStage({ ...shell, frame: root }, stage, output);
  if (savedId === undefined) {
    const root: Frame = { kind: 'stage' };
    const coroutine = fork(shell, { session, root, run: runFrom(root) });
    stage.of.coroutines.push(coroutine.id);
    return coroutine;
  }
  const exitCode = stage.of.exits[stage.index];
  return typeof exitCode === 'number'
    ? endedCoroutine(savedId, session, exitCode)
    : scheduler.adopt(savedId, runFrom);
}

function* runStage(shell: Shell, { of, index, run }: PipelineStage, output: Pipe | undefined): ProgramRun {
  const { stdin } = shell.streams;
  let exitCode: number | null = null;
  try {
    exitCode = yield* runInForkedSubshell(shell, run);
    return exitCode;
  } catch (error) {
    if (!(error instanceof BrokenPipe)) throw error;
    exitCode = 141;
    return exitCode;
  } finally {
    of.exits[index] = exitCode;
    if (exitCode === null) of.inner = { kind: 'fault' };
    output?.closeWriter();
    if (stdin !== 'terminal') stdin.closeReader();
  }
}

/** Waits until all stages have ended and returns the pipeline's exit code. */
function* join(shell: Shell, frame: FrameOf<'stages'>, coroutines: readonly Coroutine[]): ProgramRun {
  try {
    yield waitIn(frame, {
      for: 'condition' as const,
      isJoin: true,
      isMet: () => coroutines.every((coroutine) => coroutine.exitCode !== undefined),
    });
  } finally {
    shell.runtime.scheduler.kill(shell.runtime.ctx, coroutines, 129);
  }
  const fault = coroutines.find((coroutine) => coroutine.fault && isControlFlow(coroutine.fault))?.fault;
  if (fault) throw fault;
  const codes = coroutines.map((coroutine) => coroutine.exitCode ?? 0);
  const failure = codes.findLast((code) => code !== 0);
  return (shell.environment.options.includes('pipefail') ? failure : codes.at(-1)) ?? 0;
}
