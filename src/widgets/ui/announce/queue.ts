/** Collects messages for screen readers until their sources have stopped changing, and joins them into one text. */

/** How long a source must stay unchanged. Screen readers drop messages that arrive amid many changes to the page. */
export const SETTLE_MS = 600;
/** How long a settled message waits for other sources that still change. */
export const HOLD_MAX_MS = 2000;
/** The longest wait after typing. */
export const TYPING_MAX_MS = 3000;

/** Returns what there is to say. It is called only when its turn has come, so it sees the final state. */
export type Message = () => string;

export class AnnouncementQueue {
  readonly #pending = new Map<object, { readonly message: Message; readonly atMs: number }>();
  readonly #speak: (text: string) => void;
  #busyUntilMs = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(speak: (text: string) => void) {
    this.#speak = speak;
  }

  /** Replaces the message that the same source has waiting. */
  add(source: object, message: Message): void {
    this.#pending.set(source, { message, atMs: performance.now() });
    this.#schedule();
  }

  /**
   * Each key that recalculates a widget changes many of its texts. A screen reader works through these changes more
   * slowly than people type, and Orca discards messages while over 50 events wait. So the keys' settling times add up.
   */
  allowForKey(): void {
    const nowMs = performance.now();
    this.#busyUntilMs = Math.min(Math.max(this.#busyUntilMs, nowMs) + SETTLE_MS, nowMs + TYPING_MAX_MS);
    this.#schedule();
  }

  #schedule(): void {
    clearTimeout(this.#timer);
    const times = [...this.#pending.values()].map(({ atMs }) => atMs);
    if (times.length === 0) return;
    const untilMs = Math.min(Math.max(...times), Math.min(...times) + HOLD_MAX_MS);
    const atMs = Math.max(untilMs + SETTLE_MS, this.#busyUntilMs);
    this.#timer = setTimeout(() => this.#flush(untilMs), atMs - performance.now());
  }

  #flush(untilMs: number): void {
    const settled = [...this.#pending].filter(([, { atMs }]) => atMs <= untilMs);
    for (const [source] of settled) this.#pending.delete(source);
    this.#schedule();
    const texts = [...new Set(settled.map(([, { message }]) => asSentences([message()])))];
    // Two sources may end on the same result, as the command bar and the task viewer do.
    const text = asSentences(texts.filter((one) => !texts.some((other) => other.endsWith(`. ${one}`))));
    if (text) this.#speak(text);
  }
}

/** Joins texts with punctuation after each, so that a voice pauses between them. */
export function asSentences(texts: readonly string[]): string {
  return texts
    .map((text) => text.replace(/\s+/g, ' ').trim())
    .filter(Boolean)
    .map((text) => (/[.:;,!?…][“”")]?$/.test(text) ? text : `${text}.`))
    .join(' ');
}
