/**
 * Leader election among the windows of one talk. The window that the user interacted with last leads, and the others
 * mirror it.
 */
import { type Signal, signal } from '@preact/signals';

/** The time that a new window waits for an existing leader to answer. */
const ANSWER_MS = 250;

interface Claim {
  /** The wall-clock time of the last user interaction with that window, in milliseconds. */
  readonly atMs: number;
  readonly window: string;
}

type Message =
  /** A window requests the current state. */
  | { readonly kind: 'hello' }
  | { readonly kind: 'claim'; readonly claim: Claim }
  /** The leading window has closed. */
  | { readonly kind: 'bye' };

const isStronger = (one: Claim, other: Claim) =>
  one.atMs > other.atMs || (one.atMs === other.atMs && one.window < other.window);

export class LeaderElection {
  readonly isLeading: Signal<boolean> = signal(false);
  /** Incremented when another window needs the full state again. */
  readonly requests = signal(0);
  readonly #channel: BroadcastChannel;
  #claim: Claim;
  #isAnswered = false;

  constructor(name: string) {
    // Avoid randomUUID(), which is unavailable over plain HTTP.
    this.#claim = { atMs: 0, window: crypto.getRandomValues(new Uint32Array(2)).join('-') };
    this.#channel = new BroadcastChannel(`${name}/lead`);
    this.#channel.onmessage = ({ data }: MessageEvent<Message>) => this.#onMessage(data);
    this.#post({ kind: 'hello' });
    setTimeout(() => {
      if (this.#claim.atMs === 0 && !this.#isAnswered) this.#take();
    }, ANSWER_MS);
    addEventListener('pagehide', () => {
      if (this.isLeading.peek()) this.#post({ kind: 'bye' });
    });
  }

  /** Asks the leading window to send its full state again. */
  requestState(): void {
    if (!this.isLeading.peek()) this.#post({ kind: 'hello' });
  }

  /** Takes the lead. Call it when the user interacts with this window. */
  claim(): void {
    this.#claim = { ...this.#claim, atMs: Date.now() };
    if (!this.isLeading.peek()) this.#take();
  }

  #take(): void {
    this.isLeading.value = true;
    this.#post({ kind: 'claim', claim: this.#claim });
  }

  #onMessage(message: Message): void {
    if (message.kind === 'hello') {
      if (!this.isLeading.peek()) return;
      this.#post({ kind: 'claim', claim: this.#claim });
      this.requests.value++;
    } else if (message.kind === 'bye') this.claim();
    else this.#yieldTo(message.claim);
  }

  #yieldTo(claim: Claim): void {
    this.#isAnswered = true;
    if (this.isLeading.peek() && isStronger(this.#claim, claim)) {
      this.#take();
      // Resend the state, which the other window ignored while it considered itself the leader.
      this.requests.value++;
    } else this.isLeading.value = false;
  }

  #post(message: Message): void {
    this.#channel.postMessage(message);
  }
}
