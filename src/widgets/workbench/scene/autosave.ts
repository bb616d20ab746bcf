/** The one rule for when a run is saved. */
import { SAVE_EVENT } from '../../ui/frame/unsaved.ts';
import { onLearnerInput } from './inputs.ts';
import type { ClusterScene } from './page-scenes.ts';

const DELAY_MS = 1000;
const INTERVAL_MS = 20_000;

/** `action`: the learner did something. `time`: the clock has run. `leaving`: the page is hidden or the widget removed. */
export type SaveReason = 'action' | 'time' | 'leaving';

/** Saving a run that is loading, rewound or only partly replayed would lose work. */
function isWhole(scene: ClusterScene): boolean {
  return (
    scene.world !== undefined &&
    scene.status.peek() !== 'loading' &&
    !scene.isIncomplete &&
    !scene.isInPast.peek()
  );
}

export class Autosave {
  readonly #scene: ClusterScene;
  readonly #write: (reason: SaveReason) => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #hasActed = false;
  #savedAtMs = 0;

  constructor(scene: ClusterScene, write: (reason: SaveReason) => void) {
    this.#scene = scene;
    this.#write = write;
  }

  /** Returns a function that saves once more and stops. */
  watch(): () => void {
    const scene = this.#scene;
    // A run that was only opened is no unsaved work.
    const onExport = () => this.#hasActed && this.#save('action');
    const onHide = () => document.visibilityState === 'hidden' && this.#save('leaving');
    // A tab in the background must not overwrite the work of the one in front.
    const onTime = () =>
      !document.hidden &&
      scene.pace.peek() !== 'paused' &&
      scene.nowMs.peek() !== this.#savedAtMs &&
      this.#save('time');
    const interval = setInterval(onTime, INTERVAL_MS);
    const stopInputs = onLearnerInput(scene, () => this.soon());
    const stopUndo = scene.onTakeBack(() => this.soon());
    addEventListener(SAVE_EVENT, onExport);
    document.addEventListener('visibilitychange', onHide);
    return () => {
      stopInputs();
      stopUndo();
      clearInterval(interval);
      removeEventListener(SAVE_EVENT, onExport);
      document.removeEventListener('visibilitychange', onHide);
      this.#save('leaving');
    };
  }

  /** The learner did something. Saving waits until they pause. */
  soon(delayMs = DELAY_MS): void {
    this.#hasActed = true;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#save('action'), delayMs);
  }

  #save(reason: SaveReason): void {
    const isPending = this.#timer !== undefined;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (!isWhole(this.#scene)) return;
    this.#savedAtMs = this.#scene.nowMs.peek();
    this.#write(isPending ? 'action' : reason);
  }
}
