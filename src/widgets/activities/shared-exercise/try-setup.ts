/** Builds the Start of an exercise from a file before its workbench opens. The scene then finds it in the cache. */

import type { Task } from '../../../course/base/task.ts';
import { ScriptError } from '../../../course/script/script.ts';
import { messageOf } from '../../workbench/scene/notice.ts';

export const SETUP_SECONDS_MAX = 60;

export interface SetupProblem {
  /**
   * `command`: a line of the script failed. `too-long`: it took too much simulated time. `too-slow`: it took too much
   * real time.
   */
  readonly cause: 'command' | 'start' | 'too-long' | 'too-slow';
  /** In English. */
  readonly message: string;
}

function problemOf(error: unknown): SetupProblem {
  const message = messageOf(error);
  if (error instanceof Error && error.cause === 'too-long') return { cause: 'too-long', message };
  return { cause: error instanceof ScriptError ? 'command' : 'start', message };
}

/** Only the time spent computing counts, so a slow download or a tab in the background is no failure. */
export function* trySetup(
  build: Task<unknown>,
  now = () => performance.now(),
): Task<SetupProblem | undefined> {
  try {
    for (let spentMs = 0; spentMs < SETUP_SECONDS_MAX * 1000; ) {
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
