/**
 * Handles the viewer's play, pause and seek requests. Playback continues after a seek, and requests made during
 * loading are queued.
 */
import { type Signal, signal } from '@preact/signals';
import type { DemoPlan } from '#course/demo/plan.ts';
import type { DemoPlayback } from './demo-playback.ts';
import { isLoading, isOffScript, shownIndex } from './model.ts';
import type { SeekTarget } from './timeline.ts';

type Request = (demo: DemoPlayback) => unknown;

export class PlaybackControls {
  /** Whether the demo advances from step to step automatically. */
  readonly isContinuous: Signal<boolean> = signal(false);
  /** Whether the viewer has played, stepped or sought. */
  readonly isUsed: Signal<boolean> = signal(false);
  readonly speed: Signal<number> = signal(1);
  #playback: DemoPlayback | undefined;
  #waiting: Request[] = [];
  /** Whether the viewer interrupted continuous playback by operating the cluster. */
  #wasInterrupted = false;

  /** Connects the controls to a loaded demo. Returns a function that disconnects them. */
  attach(demo: DemoPlayback): () => void {
    this.#playback = demo;
    demo.speed = this.speed.peek();
    const stop = demo.play.subscribe(() => queueMicrotask(() => this.#continue()));
    return () => {
      stop();
      if (this.isContinuous.peek()) this.pause();
      this.#playback = undefined;
    };
  }

  /** Handles the main button: plays, pauses, returns to the script or restarts the demo. */
  toggle(): void {
    const play = this.#playback?.play.peek();
    if (play && isOffScript(play)) {
      void this.#playback?.returnToStep();
      this.isContinuous.value = this.#wasInterrupted;
    } else if (this.isContinuous.peek() || play?.state.kind === 'playing') this.pause();
    else {
      this.isContinuous.value = true;
      this.request((demo) => {
        if (demo.play.peek().state.kind === 'finished') void demo.seek(demo.selection.from);
        else if (this.isContinuous.peek()) demo.start();
      });
    }
  }

  pause(): void {
    this.isContinuous.value = false;
    if (this.#playback?.play.peek().state.kind === 'playing') this.#playback.pause();
  }

  setSpeed(speed: number): void {
    this.speed.value = speed;
    if (this.#playback) this.#playback.speed = speed;
  }

  /** Seeks to a step or a point in it, replacing any seek in progress. */
  seek(...target: SeekTarget): void {
    this.isUsed.value = true;
    this.#waiting = this.#playback ? [] : [(demo) => demo.seek(...target)];
    void this.#playback?.seek(...target);
  }

  /**
   * Switches to another selection of steps, keeping the current step or moving to the next selected one. A demo at
   * its start stays at the start.
   */
  switchSteps(plan: DemoPlan): void {
    const demo = this.#playback;
    if (!demo) return;
    const index = shownIndex(demo.play.peek());
    const isAtStart = index === demo.selection.from;
    demo.chooseSteps(plan);
    void demo.seek(isAtStart ? demo.selection.from : index);
  }

  /** Runs the request now, or queues it until the demo has loaded. */
  request(request: Request): void {
    this.isUsed.value = true;
    const demo = this.#playback;
    if (demo && !isLoading(demo.play.peek())) request(demo);
    else this.#waiting.push(request);
  }

  #continue(): void {
    for (const request of this.#waiting.splice(0)) this.request(request);
    const demo = this.#playback;
    if (!demo) return;
    const play = demo.play.peek();
    this.#wasInterrupted =
      play.state.kind === 'taken-over' && (this.#wasInterrupted || this.isContinuous.peek());
    if (!this.isContinuous.peek()) return;
    if (isOffScript(play) || play.state.kind === 'finished') this.isContinuous.value = false;
    else if (play.state.kind === 'paused') demo.start();
  }
}
