/**
 * Checks that an exercise file's initial cluster can be built before its workbench opens. The built cluster is
 * cached, so the scene does not build it again.
 */

import type { Task } from '#course/base/task.ts';
import { ScriptError } from '#course/script/script.ts';
import { messageOf } from '../../workbench/scene/notice.ts';

export const SETUP_SECONDS_MAX = 60;

export interface SetupProblem {
  /**
   * Why the setup failed. `command`: a line of the script failed. `too-long`: it took too much simulated time.
   * `too-slow`: it took too much real time. `start`: any other error.
   */
  readonly cause: 'command' | 'start' | 'too-long' | 'too-slow';
  /** The technical error message, always in English. */
  readonly message: string;
}

function problemOf(error: unknown): SetupProblem {
  const message = messageOf(error);
  if (error instanceof Error && error.cause === 'too-long') return { cause: 'too-long', message };
  return { cause: error instanceof ScriptError ? 'command' : 'start', message };
}

/**
 * Runs `build` and returns the problem, if any. Only computing time counts towards the limit, so a slow download or a
 * background tab does not fail it.
 */
export function* trySetup(
  build: Task<unknown>,
  now = () => performance.now(),
): Task<SetupProblem | undefined> {
  try {
    for (let spentMs = 0; spentMs < SETUP_SECONDS_MAX * 1000;) {
      const beforeMs = now();
      const step = build.next();
      if (step.done) return undefined;
      spentMs += now() - beforeMs;
      yield step.value;
    }
    return { cause: 'too-slow', message: '' };
  } catch (error) {
    return problemOf(error);
  }
}
