/** Runs a pausable task to completion synchronously. The task must not wait for a promise. */
export function runSync<T>(task: Iterator<unknown, T, void>): T {
  for (;;) {
    const step = task.next();
    if (step.done) return step.value;
  }
}
