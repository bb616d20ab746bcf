/**
 * Runs the pool planner's search. A small search completes during rendering, on the server too; a large one continues
 * in time slices.
 */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { type PlannerView, plannerView } from '../../../../course/models/pool-planner/model.ts';
import type { PlanRequest } from '../../../../course/models/pool-planner/plan-request.ts';
import { TaskRunner } from '../../../workbench/scene/task-runner.ts';

/** The number of search steps run synchronously, which is enough for the presets. */
const MAX_SYNC_STEPS = 500;
/** The synchronous search also stops once its reported progress exceeds this fraction. */
const MAX_SYNC_PROGRESS = 0.01;

/** Runs the first steps of the search synchronously. The result has a `view` only if the search finished. */
export function beginSearch(request: PlanRequest) {
  const task = plannerView(request);
  for (let count = 0; count < MAX_SYNC_STEPS; count++) {
    const step = task.next();
    if (step.done) return { task, view: step.value };
    if (typeof step.value === 'number' && step.value > MAX_SYNC_PROGRESS) break;
  }
  return { task };
}

/** Returns the planner's result for a request; undefined while the search is running. */
export function usePlanView(request: PlanRequest): PlannerView | undefined {
  const search = useMemo(() => beginSearch(request), [request]);
  const [asyncResult, setAsyncResult] = useState<{ readonly search: object; readonly view: PlannerView }>();
  useEffect(() => {
    if (search.view) return undefined;
    const runner = new TaskRunner();
    void runner.run(search.task, (view) => setAsyncResult({ search, view }));
    return () => runner.abort();
  }, [search]);
  return search.view ?? (asyncResult?.search === search ? asyncResult.view : undefined);
}
