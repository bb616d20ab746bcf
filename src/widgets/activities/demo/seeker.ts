/** Moves a demo to the start of a step: from a snapshot prepared at build time if possible, and otherwise by replay. */
import type { DemoPlayer } from '#course/demo/player.ts';
import { type PreparedStep, unpackStep } from '#course/demo/prepared-step.ts';
import { isSameStart } from '#course/start/start.ts';
import {
  type ClusterScene,
  hasAllPrograms,
  loadAllPrograms,
  requireAllPrograms,
} from '../../workbench/scene/page-scenes.ts';
import { yieldToPage } from '../../workbench/scene/script-target.ts';
import { type StepFiles, stepFileName } from './step-files.ts';

/**
 * How long to wait for a snapshot before replaying instead, so that a stalled network does not stop a talk. It is
 * about as long as the longest replay.
 */
const DOWNLOAD_WAIT_MS = 1500;

/** The state of a seek. `abandoned` means that the scene began to load another run, or crashed. */
export type SeekProgress = 'seeking' | 'arrived' | 'failed' | 'abandoned';

export interface Seek {
  readonly player: DemoPlayer;
  readonly target: number;
  /** Whether the result of the step before the target is to be shown after the seek. */
  readonly keepsResult: boolean;
  /**
   * Whether to discard the viewer's own inputs that the script has since built on, and steps played in the other
   * input mode (typing or clicking).
   */
  readonly discardsChanges?: boolean;
  /** Runs one part of the work and shows its progress. */
  readonly update: (work: () => SeekProgress) => void;
}

export class Seeker {
  readonly #scene: ClusterScene;
  readonly #files: StepFiles | undefined;
  #current: { readonly target: number } | undefined;
  /** The index of the step last restored from a snapshot. The run has no checkpoints before it. */
  #restoredIndex = 0;

  constructor(scene: ClusterScene, files?: StepFiles) {
    this.#scene = scene;
    this.#files = files;
  }

  /** The index of the step being sought. Undefined if no seek is in progress. */
  get target(): number | undefined {
    return this.#current?.target;
  }

  get isSeeking(): boolean {
    return this.#current !== undefined;
  }

  /** Marks a seek as in progress before it can start, so that the page shows its target. */
  announce(target: number): void {
    this.#current = { target };
  }

  cancel(): void {
    this.#current = undefined;
  }

  /** Moves the player to the target step. Starting another seek cancels this one. */
  async seek(seek: Seek): Promise<void> {
    const { player } = seek;
    this.#current = seek;
    seek.update(() => {
      this.#scene.setPace('paused');
      player.pause();
      return 'seeking';
    });
    const text = this.#prefersPrepared(seek) ? await this.#download(seek) : undefined;
    if (text !== undefined) return this.#work(seek, () => this.#restore(seek, unpackStep(text)));
    if (this.#current === seek && !hasAllPrograms()) await loadAllPrograms();
    while (this.#current === seek && this.#scene.pending.peek()) await yieldToPage();
    this.#work(seek, () => player.rewindFor(this.#replayStart(seek)));
    while (this.#current === seek) {
      await yieldToPage();
      this.#work(seek, () => player.completeStep());
    }
  }

  /** The journal position from which a seek replaces the run's inputs. */
  firstLostPosition(seek: Seek): number {
    const { player } = seek;
    const mark = player.memory.marks[player.firstStepLostBy(this.#replayStart(seek))];
    return seek.discardsChanges ? 0 : (mark?.position ?? Number.POSITIVE_INFINITY);
  }

  /** The latest step from which a replay may begin. */
  #replayStart({ player, target, keepsResult, discardsChanges }: Seek): number {
    const latest = keepsResult && !player.hasResultOf(target - 1) ? target - 1 : target;
    return discardsChanges ? Math.min(latest, player.lastScriptedIndex) : latest;
  }

  #prefersPrepared(seek: Seek): boolean {
    const { player, target, discardsChanges } = seek;
    if (!this.#files || !isSameStart(this.#scene.start, this.#scene.pageStart)) return false;
    const start = this.#replayStart(seek);
    const isShortRewind = start === target && player.memory.marks[target] && target >= this.#restoredIndex;
    if (isShortRewind && hasAllPrograms()) return false;
    return discardsChanges === true || player.isScriptedUpTo(start);
  }

  /**
   * Downloads the target step's snapshot. Resolves to undefined if that fails, or if it is slow and a replay is
   * possible.
   */
  #download({ player, target }: Seek): Promise<string | undefined> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => loadAllPrograms().then(() => resolve(undefined), reject),
        DOWNLOAD_WAIT_MS,
      );
      void this.#files?.(stepFileName(player.clickedForm ? 'click' : 'type', target)).then((text) => {
        clearTimeout(timer);
        resolve(text);
      });
    });
  }

  #restore({ player, target }: Seek, { entries, world, marks }: PreparedStep): void {
    this.#scene.restore(entries, world, requireAllPrograms);
    const kind = target < player.steps.length ? 'paused' : 'finished';
    player.resume({ state: { kind }, index: target, marks, isInStep: false, isScripted: true });
    this.#restoredIndex = target;
  }

  #work(seek: Seek, act: () => void): void {
    if (this.#current !== seek) return;
    const { player, target } = seek;
    seek.update(() => {
      this.#current = undefined;
      if (this.#scene.status.peek() !== 'ready') return 'abandoned';
      act();
      if (player.state.kind === 'failed') return 'failed';
      if (player.stepIndex >= target) return 'arrived';
      this.#current = seek;
      return 'seeking';
    });
  }
}
