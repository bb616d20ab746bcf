/** Several windows show one talk. The one that somebody touched last leads; the others show what it shows. */
import { type Signal, signal } from '@preact/signals';

/** How long a new window waits for one that leads already. */
const ANSWER_MS = 250;

interface Claim {
  /** When somebody last touched that window, in milliseconds of the system's clock. */
  readonly atMs: number;
  readonly window: string;
}

type Message =
  /** A window has opened and wants to know what is shown. */
  | { readonly kind: 'hello' }
  | { readonly kind: 'claim'; readonly claim: Claim }
  /** The window that led has closed. */
  | { readonly kind: 'bye' };

const isStronger = (one: Claim, other: Claim) =>
  one.atMs > other.atMs || (one.atMs === other.atMs && one.window < other.window);

export class Lead {
  readonly isLeading: Signal<boolean> = signal(false);
  /** Rises when another window wants to hear everything once more. */
  readonly requests = signal(0);
  readonly #channel: BroadcastChannel;
  #claim: Claim;
  #isAnswered = false;

  constructor(name: string) {
    // Not randomUUID(): it does not exist on plain http.
    this.#claim = { atMs: 0, window: crypto.getRandomValues(new Uint32Array(2)).join('-') };
    this.#channel = new BroadcastChannel(`${name}/lead`);
    this.#channel.onmessage = ({ data }: MessageEvent<Message>) => this.#hear(data);
    this.#post({ kind: 'hello' });
    setTimeout(() => {
      if (this.#claim.atMs === 0 && !this.#isAnswered) this.#take();
    }, ANSWER_MS);
    addEventListener('pagehide', () => {
      if (this.isLeading.peek()) this.#post({ kind: 'bye' });
    });
  }

  /** Something new on this page wants to look as it does in the window that leads. */
  ask(): void {
    if (!this.isLeading.peek()) this.#post({ kind: 'hello' });
  }

  /** Somebody touches this window. */
  claim(): void {
    this.#claim = { ...this.#claim, atMs: Date.now() };
    if (!this.isLeading.peek()) this.#take();
  }

  #take(): void {
    this.isLeading.value = true;
    this.#post({ kind: 'claim', claim: this.#claim });
  }

  #hear(message: Message): void {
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
      // The other window ignored what was sent while it thought that it led.
      this.requests.value++;
    } else this.isLeading.value = false;
  }

  #post(message: Message): void {
    this.#channel.postMessage(message);
  }
}
