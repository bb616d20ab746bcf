/** Generator-based tasks for long computations. The caller decides whether a task runs at once or in time slices. */
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';

export { runSync } from '#simulator/kernel/run-sync.ts';

/** Yields its progress (0 to 1) wherever it may be paused, or a promise that must settle before it continues. */
export type Task<T> = Generator<number | Promise<unknown>, T, void>;

/** Waits for a promise inside a task. */
export function* waitFor<T>(promise: Promise<T>): Task<T> {
  let result = (): T => {
    throw new Error('A task was resumed before its promise had settled.');
  };
  yield promise.then(
    (value) => {
      result = () => value;
    },
    (error: unknown) => {
      result = () => {
        throw error;
      };
    },
  );
  return result();
}

/** Runs a dynamic import. A page supplies one that adds an error message and a retry. */
export type Downloader = (load: () => Promise<unknown>) => Promise<unknown>;

/** Runs a task. Each time it throws `NotLoaded`, loads the missing code and restarts the task. */
export function* withDownloads<T>(start: () => Task<T>, download: Downloader): Task<T> {
  for (;;) {
    try {
      return yield* start();
    } catch (error) {
      if (!(error instanceof NotLoaded)) throw error;
      yield* waitFor(download(error.load));
    }
  }
}

/** Runs a task without pausing, except for its promises. */
export async function runAsync<T>(task: Task<T>): Promise<T> {
  for (;;) {
    const step = task.next();
    if (step.done) return step.value;
    if (typeof step.value !== 'number') await step.value;
  }
}
