/** Brings a demo to the start of a step, without blocking the page. */
import type { DemoPlayer } from '../../../course/demo/player.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { nextTurn } from '../../workbench/scene/scene-stage.ts';

/** `abandoned`: the scene began to load another run, or crashed. */
export type SeekProgress = 'seeking' | 'arrived' | 'failed' | 'abandoned';

export interface Seek {
  readonly player: DemoPlayer;
  readonly target: number;
  /** The result of the step before the target will be shown. */
  readonly keepsResult: boolean;
  /** Runs one part of the work and shows its progress. */
  readonly update: (work: () => SeekProgress) => void;
}

export class Seeker {
  readonly #scene: ClusterScene;
  #current: { readonly target: number } | undefined;

  constructor(scene: ClusterScene) {
    this.#scene = scene;
  }

  /** Undefined unless a seek is in progress. */
  get target(): number | undefined {
    return this.#current?.target;
  }

  get isSeeking(): boolean {
    return this.#current !== undefined;
  }

  /** Reports a seek that cannot start yet. */
  announce(target: number): void {
    this.#current = { target };
  }

  cancel(): void {
    this.#current = undefined;
  }

  /** Plays one step per task. A later seek replaces this one. */
  async seek(seek: Seek): Promise<void> {
    const { player, target, keepsResult } = seek;
    this.#work(seek, () => {
      this.#scene.setPace('paused');
      player.pause();
      player.rewindFor(target);
      if (keepsResult && !player.hasResultOf(target - 1)) player.rewindFor(target - 1);
    });
    while (this.#current === seek) {
      await nextTurn();
      if (this.#current !== seek) return;
      if (this.#scene.status.peek() === 'ready') this.#work(seek, () => player.completeStep());
      else {
        this.cancel();
        seek.update(() => 'abandoned');
      }
    }
  }

  #work(seek: Seek, act: () => void): void {
    const { player, target } = seek;
    seek.update(() => {
      act();
      const hasFailed = player.state.kind === 'failed';
      this.#current = hasFailed || player.stepIndex >= target ? undefined : seek;
      if (hasFailed) return 'failed';
      return this.#current ? 'seeking' : 'arrived';
    });
  }
}
