/** A hook that records, checks or replays a demo in time slices, reports progress and can be cancelled. */
import { useEffect, useMemo, useState } from 'preact/hooks';
import { type Task, waitFor } from '#course/base/task.ts';
import { importWithRetry } from '#widgets/ui/frame/import-with-retry.ts';
import { messageOf } from '#widgets/workbench/scene/notice.ts';
import { TaskRunner } from '#widgets/workbench/scene/task-runner.ts';

type DemoTasks = typeof import('./demo-tasks.ts');

export function useDemoTask() {
  const runner = useMemo(() => new TaskRunner(), []);
  const [state, setState] = useState<{ readonly isRunning?: true; readonly error?: string }>({});
  useEffect(() => () => runner.abort(), []);
  function run<Result>(work: (tasks: DemoTasks) => Task<Result>, onDone: (result: Result) => void): void {
    function* loadAndWork() {
      return yield* work(yield* waitFor(importWithRetry(() => import('./demo-tasks.ts'))));
    }
    setState({ isRunning: true });
    runner
      .run(loadAndWork(), (result) => {
        setState({});
        onDone(result);
      })
      .catch((error: unknown) => setState({ error: messageOf(error) }));
  }
  const cancel = () => {
    runner.abort();
    setState({});
  };
  return { ...state, progress: runner.progress.value, run, cancel };
}

export type DemoTask = ReturnType<typeof useDemoTask>;
