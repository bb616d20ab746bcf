/**
 * Handles the viewer's play, pause and seek requests. Playback continues after a seek, and requests made during
 * loading are queued.
 */
import { type Signal, signal } from '@preact/signals';
import { isLoading, isOffScript, shownIndex } from './model.ts';
import type { Performer } from './performer.ts';
import { readingMs } from './reading-time.ts';

type Request = (performer: Performer) => unknown;

export class Playback {
  /** Whether the demo advances from step to step automatically. */
  readonly isContinuous: Signal<boolean> = signal(false);
  #performer: Performer | undefined;
  #waiting: Request[] = [];
  /** The viewer took over during continuous play. */
  #wasInterrupted = false;

  /** Connects the controls to a loaded demo. Returns a function that disconnects them. */
  attach(performer: Performer): () => void {
    this.#performer = performer;
    const stop = performer.play.subscribe(() => queueMicrotask(() => this.#continue()));
    return () => {
      stop();
      if (this.isContinuous.peek()) this.pause();
      this.#performer = undefined;
    };
  }

  /** The main button: plays, pauses, returns to the script or starts again. */
  toggle(): void {
    const play = this.#performer?.play.peek();
    if (play && isOffScript(play)) {
      void this.#performer?.returnToStep();
      this.isContinuous.value = this.#wasInterrupted;
    } else if (this.isContinuous.peek() || play?.state.kind === 'playing') this.pause();
    else {
      this.isContinuous.value = true;
      this.request((performer) => {
        if (performer.play.peek().state.kind === 'finished') void performer.seek(performer.from);
        else if (this.isContinuous.peek()) performer.start();
      });
    }
  }

  pause(): void {
    this.isContinuous.value = false;
    if (this.#performer?.play.peek().state.kind === 'playing') this.#performer.pause();
  }

  /** Replaces a seek in progress. */
  seek(index: number): void {
    this.#waiting = this.#performer ? [] : [(performer) => performer.seek(index)];
    void this.#performer?.seek(index);
  }

  /**
   * Switches to another selection of steps, keeping the current step or moving to the next selected one. A demo at
   * its start stays at the start.
   */
  switchSteps(ids: readonly string[] | undefined): void {
    const performer = this.#performer;
    if (!performer) return;
    const index = shownIndex(performer.play.peek());
    const isAtStart = index === performer.from;
    performer.chooseSteps(ids);
    this.seek(isAtStart ? 0 : index);
  }

  /** Runs now, or when the demo has loaded. */
  request(request: Request): void {
    const performer = this.#performer;
    if (performer && !isLoading(performer.play.peek())) request(performer);
    else this.#waiting.push(request);
  }

  #continue(): void {
    for (const request of this.#waiting.splice(0)) this.request(request);
    const performer = this.#performer;
    if (!performer) return;
    const play = performer.play.peek();
    this.#wasInterrupted =
      play.state.kind === 'taken-over' && (this.#wasInterrupted || this.isContinuous.peek());
    if (!this.isContinuous.peek()) return;
    if (isOffScript(play) || play.state.kind === 'finished') this.isContinuous.value = false;
    else if (play.state.kind === 'paused')
      performer.start(readingMs(performer.steps[shownIndex(play)], play.phase));
  }
}
