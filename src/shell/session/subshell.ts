/** Subshells: commands that run on a copy of the environment. */
import { copyEnvironment } from '../environment.ts';
import { enterFrame } from '../frames.ts';
import type { ProgramRun, ShellEnvironment } from '../types.ts';
import { Jump, type Shell, ShellExit } from './shell.ts';

declare module '../frames.ts' {
  interface FrameMap {
    subshell: { readonly environment: ShellEnvironment };
  }
}

/** Runs `run` in a subshell. `exit` ends only the subshell. */
export function* runInSubshell(shell: Shell, run: (inner: Shell) => ProgramRun): ProgramRun {
  const frame = enterFrame(shell, 'subshell', () => ({
    kind: 'subshell',
    environment: copyEnvironment(shell.environment),
  }));
  try {
    return yield* run({ ...shell, frame, environment: frame.environment });
  } catch (error) {
    if (error instanceof ShellExit) return error.exitCode;
    throw error;
  }
}

/** Like `runInSubshell`, for a separate coroutine, where `return`, `break` and `continue` have nothing to unwind to. */
export function* runInForkedSubshell(shell: Shell, run: (inner: Shell) => ProgramRun): ProgramRun {
  try {
    return yield* runInSubshell(shell, run);
  } catch (error) {
    if (error instanceof Jump) return error.kind === 'return' ? error.count : 0;
    throw error;
  }
}
