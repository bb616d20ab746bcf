import { chosenIndexes, stepsToPlay } from '../../../course/demo/plan.ts';
import type { Step } from '../../../course/exercise/exercise.ts';
import type { DemoPlaybackOptions } from './demo-playback-options.ts';

/** The steps of a demo that a page shows. The others run instantly. */
export class StepSelection {
  /** The steps to play, whether shown or not. */
  steps: readonly Step[] = [];
  /** The indexes of the shown steps. */
  chosen: readonly number[] = [];
  /** The index of the step at which the page opens. */
  from = 0;
  readonly #script: readonly Step[];
  readonly #requestedFrom: number;

  constructor(script: readonly Step[], options: Pick<DemoPlaybackOptions, 'chosen' | 'from'>) {
    this.#script = script;
    this.#requestedFrom = options.from ?? 0;
    this.choose(options.chosen);
  }

  choose(ids: DemoPlaybackOptions['chosen']): void {
    this.chosen = chosenIndexes(this.#script, ids);
    this.steps = stepsToPlay(this.#script, this.chosen);
    this.from = this.firstShownFrom(this.#requestedFrom);
  }

  /** Returns the first shown step at or after `index`, or the number of steps if there is none. */
  firstShownFrom(index: number): number {
    return this.chosen.find((one) => one >= index) ?? this.steps.length;
  }
}
