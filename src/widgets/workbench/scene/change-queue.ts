/**
 * Holds back changes to a run while one of them waits for a download or for the learner's consent, and applies them in
 * order afterwards.
 */
import { type Signal, signal } from '@preact/signals';
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';

interface Change {
  /** Asks whether the change may discard work. Returns undefined if it discards none. A refusal drops all held changes. */
  readonly consent?: (() => Promise<boolean> | undefined) | undefined;
  /**
   * Applies the change. If it throws `NotLoaded`, it is called again after the download and must continue where it
   * stopped.
   */
  readonly run: () => void;
  readonly inputs: readonly Input[];
}

const download = ({ load }: NotLoaded): Promise<boolean> => importWithRetry(load).then(() => true);

export class ChangeQueue {
  /** The inputs that are held back; undefined while no change waits. */
  readonly pending: Signal<readonly Input[] | undefined> = signal(undefined);
  readonly #onError: (error: unknown) => void;
  readonly #onRefused: (inputs: readonly Input[]) => void;
  #held: Change[] | undefined;

  constructor(onError: (error: unknown) => void, onRefused: (inputs: readonly Input[]) => void) {
    this.#onRefused = onRefused;
    this.#onError = onError;
  }

  /** Runs the change at once, or queues it behind one that waits. */
  add(change: Change): void {
    try {
      const answer = this.#held ? undefined : change.consent?.();
      if (answer) void this.#resumeAfter(answer, change);
      else if (this.#held) this.#held.push(change);
      else change.run();
    } catch (error) {
      if (error instanceof NotLoaded) void this.#resumeAfter(download(error), change);
      else this.#onError(error);
    }
    this.pending.value = this.#held?.flatMap(({ inputs }) => inputs);
  }

  clear(): void {
    this.#held = undefined;
    this.pending.value = undefined;
  }

  async #resumeAfter(mayResume: Promise<boolean>, first: Change): Promise<void> {
    const held = [first, ...(this.#held ?? [])];
    this.#held = held;
    const isAllowed = await mayResume.catch((error: unknown) => {
      this.clear();
      this.#onError(error);
    });
    if (this.#held !== held) return;
    this.clear();
    if (!isAllowed) return this.#onRefused(held.flatMap(({ inputs }) => inputs));
    for (const change of held) this.add(change);
  }
}
