/**
 * Runs the planner's search. A small search completes during rendering, on the server too; a large one continues in
 * time slices.
 */
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Task } from '#course/base/task.ts';
import { TaskRunner } from '../../../workbench/scene/task-runner.ts';

/** The number of search steps run synchronously, which is enough for the examples. */
const MAX_SYNC_STEPS = 500;
/** The synchronous search also stops once its reported progress exceeds this fraction. */
const MAX_SYNC_PROGRESS = 0.01;

/** Runs the first steps of the search synchronously, and returns its result if those were all. */
export function beginSearch<Result>(task: Task<Result>): Result | undefined {
  for (let count = 0; count < MAX_SYNC_STEPS; count++) {
    const step = task.next();
    if (step.done) return step.value;
    if (typeof step.value === 'number' && step.value > MAX_SYNC_PROGRESS) break;
  }
  return undefined;
}

/** Returns the search's result; undefined while it is running, or if there is none. */
export function usePlan<Result>(task: Task<Result> | undefined): Result | undefined {
  const quick = useMemo(() => task && beginSearch(task), [task]);
  const [slow, setSlow] = useState<{ readonly task: object; readonly result: Result }>();
  useEffect(() => {
    if (!task || quick) return undefined;
    const runner = new TaskRunner();
    void runner.run(task, (result) => setSlow({ task, result }));
    return () => runner.abort();
  }, [task]);
  return quick ?? (slow?.task === task ? slow?.result : undefined);
}
