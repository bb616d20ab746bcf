/** Decides when a scene's run (the learner's work on the simulated cluster) is saved automatically. */
import { effect } from '@preact/signals';
import { SAVE_EVENT } from '../../ui/frame/unsaved.ts';
import { onLearnerInput } from './inputs.ts';
import { asOwner, ownerships } from './owner.ts';
import type { ClusterScene } from './page-scenes.ts';

/**
 * The delay between an action and its save: long enough to render the result first, too short to open another tab
 * meanwhile.
 */
const DELAY_MS = 200;
const INTERVAL_MS = 20_000;

/**
 * The trigger of a save:
 * - `action`: the learner did something.
 * - `time`: the clock has advanced since the last save.
 * - `leaving`: the page is being hidden or the widget removed.
 */
export type SaveReason = 'action' | 'time' | 'leaving';

/** Whether the run can be saved. Saving one that is loading, rewound or only partly replayed would lose work. */
function isSafeToSave(scene: ClusterScene): boolean {
  return (
    scene.world !== undefined &&
    scene.status.peek() !== 'loading' &&
    !scene.isIncomplete &&
    !scene.isInPast.peek()
  );
}

/**
 * Calls back when the run is rewound, reset or stepped, or set to another speed, but not when its clock merely runs.
 */
function onPlaybackChange(scene: ClusterScene, listener: () => void): () => void {
  const read = () => ({
    isOpen: scene.runs.value > 0,
    generation: scene.generation.value,
    pace: scene.pace.value,
    nowMs: scene.nowMs.value,
  });
  let lastState: ReturnType<typeof read> | undefined;
  return effect(() => {
    const before = lastState;
    lastState = read();
    if (!before?.isOpen) return;
    const isSamePace = lastState.pace === before.pace;
    const isClockAdjusted =
      lastState.pace === 'paused' ? isSamePace && lastState.nowMs !== before.nowMs : !isSamePace;
    if (isClockAdjusted || lastState.generation !== before.generation) listener();
  });
}

export class Autosave {
  readonly #scene: ClusterScene;
  readonly #write: (reason: SaveReason) => void;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #hasUnsavedAction = false;
  #hasActed = false;
  #hasSteered = false;
  #savedAtMs = 0;

  constructor(scene: ClusterScene, write: (reason: SaveReason) => void) {
    this.#scene = scene;
    this.#write = write;
  }

  /** Starts saving automatically. Returns a function that saves once more and stops. */
  watch(): () => void {
    const scene = this.#scene;
    const flush = () => this.#hasUnsavedAction && this.#save('action');
    const leave = () => {
      flush();
      this.#save('leaving');
    };
    const onExport = () => this.#hasActed && this.#save('action');
    const onHide = () => document.hidden && leave();
    const onTime = () => this.#saveChanges();
    const interval = setInterval(onTime, INTERVAL_MS);
    const stops = [
      onLearnerInput(scene, () => this.soon()),
      scene.onTakeBack(() => this.soon()),
      scene.restores.subscribe((count) => count > 0 && this.soon()),
      onPlaybackChange(scene, () => {
        this.#hasSteered = true;
      }),
      // Schedule another save when a run has loaded, because `onTakeBack` reports a reset before its new run is
      // ready.
      scene.runs.subscribe(() => this.#schedule(DELAY_MS)),
      scene.keptRun.subscribe(() => this.#schedule(DELAY_MS)),
      scene.pace.subscribe((pace) => pace === 'paused' && this.#schedule(DELAY_MS)),
    ];
    ownerships.get(scene)?.beforeHandOver.add(flush);
    addEventListener(SAVE_EVENT, onExport);
    addEventListener('blur', onTime);
    document.addEventListener('visibilitychange', onHide);
    return () => {
      for (const stop of stops) stop();
      clearInterval(interval);
      clearTimeout(this.#timer);
      ownerships.get(scene)?.beforeHandOver.delete(flush);
      removeEventListener(SAVE_EVENT, onExport);
      removeEventListener('blur', onTime);
      document.removeEventListener('visibilitychange', onHide);
      leave();
    };
  }

  /** Records a learner's action and schedules a debounced save. */
  soon(delayMs = DELAY_MS): void {
    this.#hasActed = true;
    this.#hasUnsavedAction = true;
    this.#schedule(delayMs);
  }

  #schedule(delayMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#saveChanges(), delayMs);
  }

  #saveChanges(): void {
    if (this.#hasUnsavedAction) this.#save('action');
    else if (this.#scene.nowMs.peek() !== this.#savedAtMs) this.#save('time');
  }

  #save(reason: SaveReason): void {
    // Do not save a run that the learner has only opened, however long its clock has been running.
    if (!(this.#hasActed || this.#hasSteered) || !isSafeToSave(this.#scene)) return;
    asOwner(this.#scene, () => {
      this.#hasUnsavedAction = false;
      this.#savedAtMs = this.#scene.nowMs.peek();
      this.#write(reason);
    });
  }
}
