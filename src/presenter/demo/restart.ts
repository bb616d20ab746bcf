/** Rewinds a live demo when the speaker advances to its slide, so that it does not resume where a rehearsal ended. */
import type { DemoPlayback } from '#widgets/activities/demo/demo-playback.ts';
import type { LeaderElection } from '../sync/leader.ts';
import type { SlideShow } from '../talk/state.ts';

export class DemoRestart {
  readonly #demos = new Map<string, DemoPlayback>();
  /** The slide just advanced to, until its demo is rewound. `wasGlance`: the speaker only went one slide back and forth. */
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

  /** Registers the demo of the workbench with this id. Call it once this window controls that demo. */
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
    // After a glance at the previous slide, an unfinished demo continues instead of restarting.
    if (!isUntouched && (!wasGlance || state.kind === 'finished')) void demo.seek(demo.selection.from);
  }
}
