/** Runs one task at a time in slices, so that the page stays responsive. A new task replaces the running one. */
import { type Signal, signal, untracked } from '@preact/signals';
import type { Task } from '#course/base/task.ts';

/** The default duration of a slice. It is unlimited outside a browser, where there is no page to keep responsive. */
const SLICE_MS = typeof document === 'undefined' ? Number.POSITIVE_INFINITY : 20;

/**
 * Yields to the browser's event loop. Uses a message because, unlike a timeout, it is not throttled in a background
 * tab.
 */
function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(undefined);
  });
}

export class TaskRunner {
  /** The running task's progress, from 0 to 1; undefined unless it needs more than one slice. */
  readonly progress: Signal<number | undefined> = signal(undefined);
  readonly #sliceMs: number;
  #current: Task<unknown> | undefined;

  constructor(sliceMs = SLICE_MS) {
    this.#sliceMs = sliceMs;
  }

  get isRunning(): boolean {
    return this.#current !== undefined;
  }

  /**
   * Runs a task and passes its result to `onDone`, unless it is replaced or aborted first. The first slice runs
   * synchronously.
   */
  async run<T>(task: Task<T>, onDone: (result: T) => void): Promise<void> {
    this.#current = task;
    try {
      while (this.#current === task) {
        const step = untracked(() => this.#slice(task));
        if (step.done) {
          this.abort();
          untracked(() => onDone(step.value));
        } else if (typeof step.value === 'number') {
          this.progress.value = Math.floor(step.value * 1000) / 1000;
          await yieldToEventLoop();
        } else await step.value;
      }
    } finally {
      if (this.#current === task) this.abort();
    }
  }

  abort(): void {
    this.#current = undefined;
    this.progress.value = undefined;
  }

  #slice<T>(task: Task<T>) {
    const endMs = performance.now() + this.#sliceMs;
    for (;;) {
      const step = task.next();
      if (step.done || typeof step.value !== 'number' || performance.now() >= endMs) return step;
    }
  }
}
