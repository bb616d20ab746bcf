/** Holds back changes to a run while code that one of them needs is downloading, and applies them in order afterwards. */
import { type Signal, signal } from '@preact/signals';
import { NotLoaded } from '../../../simulator/kernel/not-loaded.ts';
import type { Input } from '../../../simulator/kernel/types.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';

interface Change {
  /**
   * Applies the change. If it throws `NotLoaded`, it is called again after the download and must continue where it
   * stopped.
   */
  readonly run: () => void;
  readonly inputs: readonly Input[];
}

export class ChangeQueue {
  /** The inputs that are held back; undefined while nothing is downloading. */
  readonly pending: Signal<readonly Input[] | undefined> = signal(undefined);
  readonly #onError: (error: unknown) => void;
  #held: Change[] | undefined;

  constructor(onError: (error: unknown) => void) {
    this.#onError = onError;
  }

  /** Runs the change at once, or queues it while a download is in progress. */
  add(change: Change): void {
    try {
      if (this.#held) this.#held.push(change);
      else change.run();
    } catch (error) {
      if (error instanceof NotLoaded) void this.#resumeAfter(error, [change, ...(this.#held ?? [])]);
      else this.#onError(error);
    }
    this.pending.value = this.#held?.flatMap(({ inputs }) => inputs);
  }

  clear(): void {
    this.#held = undefined;
    this.pending.value = undefined;
  }

  async #resumeAfter({ load }: NotLoaded, held: Change[]): Promise<void> {
    this.#held = held;
    try {
      await importWithRetry(load);
    } catch (error) {
      this.clear();
      this.#onError(error);
    }
    if (this.#held !== held) return;
    this.clear();
    for (const change of held) this.add(change);
  }
}
