import { type DemoPlan, playingOrder, stepsToPlay } from '#course/demo/plan.ts';
import type { Step } from '#course/exercise/exercise.ts';
import type { DemoPlaybackOptions } from './demo-playback-options.ts';

/** The steps of a demo that a page shows. The others run instantly. */
export class StepSelection {
  /** The steps to play, whether shown or not. */
  steps: readonly Step[] = [];
  /** The indexes of the shown steps, in playing order. */
  chosen: readonly number[] = [];
  /** The index of the step at which the page opens. */
  from = 0;
  readonly #script: readonly Step[];
  readonly #requestedFrom: number;
  #wraps = false;

  constructor(script: readonly Step[], options: Pick<DemoPlaybackOptions, 'chosen' | 'wraps' | 'from'>) {
    this.#script = script;
    this.#requestedFrom = options.from ?? 0;
    this.choose({ steps: options.chosen, wraps: options.wraps });
  }

  choose(plan: DemoPlan): void {
    this.#wraps = plan.wraps ?? false;
    this.chosen = playingOrder(this.#script, plan);
    this.steps = this.#wraps ? this.#script : stepsToPlay(this.#script, this.chosen);
    const isFromStart = this.#requestedFrom === 0;
    this.from = (isFromStart ? this.chosen[0] : undefined) ?? this.firstShownFrom(this.#requestedFrom);
  }

  /**
   * Returns the first shown step at or after `index`. If there is none, a demo that wraps continues with its earliest
   * step, and any other ends.
   */
  firstShownFrom(index: number): number {
    const later = this.chosen.filter((one) => one >= index);
    if (later.length > 0) return Math.min(...later);
    return this.#wraps ? Math.min(...this.chosen) : this.steps.length;
  }

  /** Returns the shown step that is played before step `index`, which may itself be a skipped one. */
  shownBefore(index: number): number | undefined {
    const position = this.chosen.indexOf(this.firstShownFrom(index));
    return position < 0 ? this.chosen.at(-1) : this.chosen[position - 1];
  }
}
