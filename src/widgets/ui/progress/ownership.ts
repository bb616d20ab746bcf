/**
 * Decides which browser tab may save work that is open in several. The tab that opened it last owns it, as long as
 * the saved work still matches what that tab last read or wrote. Only the owner writes.
 */
import { signal } from '@preact/signals';
import { isPrerendering, whenOpened } from '../browser/prerendering.ts';
import { type ProgressStore, progressStore } from './store.ts';

export interface SavedWork {
  /** Identifies the work. It is the same in all tabs that save to the same place. */
  readonly key: string;
  /** Returns the currently saved work as plain data. */
  saved(): unknown;
  /** Returns the work that this tab started from, if it was read earlier. */
  savedAtOpening?(): unknown;
  /**
   * Whether this tab saves to the shared location. False while it keeps its own copy, to which ownership does not
   * apply.
   */
  isShared?(): boolean;
  /** Removes this tab's own copy, which a reload would open instead of the saved work. */
  dropTabCopy?(): void;
}

/**
 * This tab's role. `owner`: it may write. `elsewhere`: another tab has opened the work. `outdated`: the saved work
 * has changed since this tab read it.
 */
type OwnershipState = 'owner' | 'elsewhere' | 'outdated';

/**
 * A message between tabs. A tab sends `opened` when it takes the work; the previous owner replies with `released` and
 * its last saved state.
 */
type Message = { readonly kind: 'opened' } | { readonly kind: 'released'; readonly saved: string };

const textOf = (saved: unknown) => JSON.stringify(saved ?? null);

export class Ownership {
  readonly state = signal<OwnershipState>('owner');
  /** Called just before another tab takes over, to flush pending saves. */
  readonly beforeHandOver = new Set<() => void>();
  readonly work: SavedWork;
  readonly #store: ProgressStore;
  #known: string;
  /** Set from taking ownership until the first write. The previous owner's last save can still arrive in that time. */
  #arrival: { released?: string } | undefined;
  /** True until this tab is first shown. It then claims the work, even if the owner has saved since the page loaded. */
  #isOpening = true;
  #hasWritten = false;
  #isWriting = false;
  #channel: BroadcastChannel | undefined;

  constructor(work: SavedWork, store = progressStore) {
    this.work = work;
    this.#store = store;
    this.#known = textOf(work.savedAtOpening ? work.savedAtOpening() : work.saved());
  }

  /**
   * Starts coordinating with other tabs, and claims the work once this tab is visible, unless `isBegunElsewhere` is
   * set. Returns a function that stops watching.
   */
  watch(isBegunElsewhere = false): () => void {
    if (isPrerendering()) return this.#watchWhenOpened();
    if (this.#channel) return () => {};
    const channel = new BroadcastChannel(`quorate-owner ${import.meta.env.BASE_URL} ${this.work.key}`);
    channel.onmessage = ({ data }: MessageEvent<Message>) => this.#receive(data);
    this.#channel = channel;
    if (isBegunElsewhere) {
      this.state.value = 'elsewhere';
      this.#isOpening = false;
    }
    // A page in the back/forward cache receives no messages, so check again when it becomes visible.
    const onShow = () => !document.hidden && this.#announce();
    const stopRecord = this.#store.subscribe(() => this.#compare());
    document.addEventListener('visibilitychange', onShow);
    onShow();
    return () => {
      stopRecord();
      document.removeEventListener('visibilitychange', onShow);
      channel.close();
      this.#channel = undefined;
    };
  }

  /**
   * Runs `change` only if this tab is the owner. All writes must use this method, whether they save the work itself,
   * the help used or the result.
   */
  write(change: () => void): void {
    const wasWriting = this.#isWriting;
    if (!wasWriting && this.#refresh() !== 'owner') return;
    this.#isWriting = true;
    this.#hasWritten = true;
    this.#arrival = undefined;
    try {
      change();
    } finally {
      this.#isWriting = wasWriting;
      if (this.#isShared) this.#known = textOf(this.work.saved());
    }
  }

  /**
   * Makes this tab the owner. If its copy is outdated, reloads the page instead, so that no stale state stays in a
   * task pane or a dialog.
   */
  takeOver(): void {
    if (this.#refresh() === 'outdated') {
      this.work.dropTabCopy?.();
      location.reload();
    } else {
      this.state.value = 'owner';
      this.#announce();
    }
  }

  /** A prerendered page has no work of its own to lose, so it reloads without asking if the saved work has changed. */
  #watchWhenOpened(): () => void {
    let stop: (() => void) | undefined;
    let isStopped = false;
    whenOpened(() => {
      if (isStopped) return;
      if (this.#refresh() === 'outdated') location.reload();
      else stop = this.watch();
    });
    return () => {
      isStopped = true;
      stop?.();
    };
  }

  get #isShared(): boolean {
    return this.work.isShared?.() ?? true;
  }

  #announce(): void {
    const state = this.#refresh();
    const mayClaim = state === 'owner' || (state === 'outdated' && this.#isOpening);
    this.#isOpening = false;
    if (!mayClaim || !this.#isShared) return;
    this.#arrival = {};
    this.#channel?.postMessage({ kind: 'opened' } satisfies Message);
  }

  #receive(message: Message): void {
    if (message.kind === 'opened') this.#handOver();
    else if (this.#arrival) {
      this.#arrival.released = message.saved;
      this.#refresh();
    }
  }

  #handOver(): void {
    this.#arrival = undefined;
    if (!this.#isShared || this.#refresh() !== 'owner') return;
    for (const save of this.beforeHandOver) save();
    this.state.value = 'elsewhere';
    this.#channel?.postMessage({ kind: 'released', saved: this.#known } satisfies Message);
  }

  /** Re-reads storage and returns the updated state, because the `storage` event may be late or missing. */
  #refresh(): OwnershipState {
    this.#store.update((record) => record);
    this.#compare();
    return this.state.peek();
  }

  #compare(): void {
    if (this.#isWriting || !this.#isShared) return;
    const saved = textOf(this.work.saved());
    if (saved === this.#known) return;
    this.state.value = 'outdated';
    if (this.#hasWritten) this.work.dropTabCopy?.();
    if (saved !== this.#arrival?.released) return;
    this.#arrival = undefined;
    location.reload();
  }
}
