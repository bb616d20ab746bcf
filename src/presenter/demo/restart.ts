/** Starts a demo from its beginning when the talk arrives at its slide, so that a rehearsal leaves no trace. */
import type { DemoPlayback } from '../../widgets/activities/demo/demo-playback.ts';
import type { SlideShow } from '../state.ts';
import type { LeaderElection } from '../sync/leader.ts';

export class DemoRestart {
  readonly #demos = new Map<string, DemoPlayback>();
  /** The slide at which the talk has just arrived from an earlier one, until its demo has dealt with that. */
  #arrival: { readonly slide: string; readonly wasGlance: boolean } | undefined;

  constructor(show: SlideShow, leader: LeaderElection) {
    let visited = [show.index.peek()];
    const loadedAtMs = Date.now();
    show.index.subscribe((index) => {
      const [last = index, beforeLast] = visited;
      if (index === last) return;
      visited = [index, last];
      const { slide, slideSinceMs = 0 } = show.state.peek();
      // A slide that is restored after a reload is no arrival.
      const isArrival = index > last && leader.isLeading.peek() && slideSinceMs >= loadedAtMs;
      const wasGlance = beforeLast === index && last === index - 1;
      this.#arrival = isArrival ? { slide, wasGlance } : undefined;
      queueMicrotask(() => this.#restart());
    });
  }

  /** Call this once the demo of the workbench with this id has taken the lead. */
  add(name: string, playback: DemoPlayback): void {
    this.#demos.set(name, playback);
    this.#restart();
  }

  #restart(): void {
    const { slide = '', wasGlance } = this.#arrival ?? {};
    const demo = this.#demos.get(document.getElementById(slide)?.querySelector('[data-workbench]')?.id ?? '');
    if (!demo) return;
    this.#arrival = undefined;
    const { state, stepIndex, phase } = demo.play.peek();
    const isUntouched = stepIndex === demo.selection.from && phase === 'ready' && state.kind === 'paused';
    // A speaker who has looked at the previous slide in the middle of the demo wants to go on with it.
    if (!isUntouched && (!wasGlance || state.kind === 'finished')) void demo.seek(demo.selection.from);
  }
}
