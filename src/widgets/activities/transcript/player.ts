/**
 * Runs one step of a transcript (a terminal session printed in a lesson) in the simulator, after bringing the cluster
 * to the state before that step.
 */
import { signal } from '@preact/signals';
import type { Transcript } from '#course/run/transcript.ts';
import { isSameStart } from '#course/start/start.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';

/** A wait is shown as a time-lapse of at most this many frames. */
const FRAMES_MAX = 60;
const FRAME_MS = 50;
/** The minimum simulated time per frame. */
const FRAME_SPAN_MIN_MS = 1000;
/** The maximum simulated time per call into the simulator. */
const ADVANCE_MAX_MS = 10_000;
/** Real time after which the player yields to the event loop. */
const SLICE_MS = 20;

export class TranscriptPlayer {
  readonly isPlaying = signal(false);
  readonly #scene: ClusterScene;
  readonly #terminals: TerminalController;
  #request = 0;
  /** Where the last step ended. A later step continues from there if nothing has changed since. */
  #reached: { readonly transcript: Transcript; readonly index: number; readonly state: string } | undefined;

  constructor(scene: ClusterScene, terminal: TerminalController) {
    this.#scene = scene;
    this.#terminals = terminal;
  }

  /**
   * Plays step `index`, after fast-forwarding through the earlier steps. A newer call cancels this one, and any input
   * by the reader ends the time-lapse.
   */
  async play(transcript: Transcript, index: number, isAnimated: boolean): Promise<void> {
    const request = ++this.#request;
    this.isPlaying.value = true;
    await this.#scene.guard.afterConsent({ topic: 'experiments' }, () =>
      this.#play(transcript, index, isAnimated, () => request === this.#request),
    );
    if (request === this.#request) this.isPlaying.value = false;
  }

  async #play(
    transcript: Transcript,
    index: number,
    isAnimated: boolean,
    isLatest: () => boolean,
  ): Promise<void> {
    const scene = this.#scene;
    const last = this.#reached;
    const from =
      last?.transcript === transcript && last.index < index && last.state === this.#state()
        ? last.index + 1
        : 0;
    this.#reached = undefined;
    this.#terminals.clear();
    this.#terminals.choose(transcript.steps[index]?.host ?? '');
    if (from === 0) await scene.begin(transcript.start);
    if (!isLatest() || !isSameStart(scene.start, transcript.start)) return;
    scene.setPace('paused');
    let sliceEnd = performance.now() + SLICE_MS;
    for (const [offset, { inputs }] of transcript.steps.slice(from, index + 1).entries()) {
      for (const endsFrame of this.#apply(inputs)) {
        const showsFrame = endsFrame && isAnimated && from + offset === index;
        if (!showsFrame && performance.now() < sliceEnd) continue;
        const state = this.#state();
        await new Promise((resolve) => setTimeout(resolve, showsFrame ? FRAME_MS : 0));
        if (!isLatest()) return;
        if (state !== this.#state()) {
          if (!scene.isInPast.peek()) scene.setPace('10');
          return;
        }
        sliceEnd = performance.now() + SLICE_MS;
      }
    }
    this.#reached = { transcript, index, state: this.#state() };
    if (transcript.isOpenEnded) scene.setPace('10');
  }

  /** Applies the inputs in small pieces and yields after each one: true at the end of a time-lapse frame. */
  *#apply(inputs: readonly Input[]): Generator<boolean> {
    for (const input of inputs) {
      if (input.kind !== 'advance') {
        this.#scene.guard.asScript(() => this.#scene.apply(input));
        yield false;
        continue;
      }
      const frameSpanMs = Math.max(FRAME_SPAN_MIN_MS, Math.ceil(input.ms / FRAMES_MAX));
      for (let doneMs = 0; doneMs < input.ms;) {
        const ms = Math.min(ADVANCE_MAX_MS, input.ms - doneMs, frameSpanMs - (doneMs % frameSpanMs));
        this.#scene.advance(ms);
        doneMs += ms;
        yield doneMs % frameSpanMs === 0;
      }
    }
  }

  #state(): string {
    const { position, atMs } = this.#scene.mark();
    return `${this.#scene.generation.peek()} ${position} ${atMs}`;
  }
}
