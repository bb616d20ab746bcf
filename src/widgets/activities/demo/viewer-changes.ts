/** Notices when the viewer, and not the script, changes the demo's cluster. */
import type { PlayerSnapshot } from '#course/demo/player.ts';
import type { RunMark } from '#course/script/target.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';
import { speedOf } from '../../workbench/speed.ts';

/** `input` is a command, click or fault. `earlier` is an undo or a rewind. `time` means that the clock ran. */
type Change = 'input' | 'earlier' | 'time';

export class ViewerChanges {
  readonly #scene: ClusterScene;
  /** The run's position after the script's last action. */
  #seen: RunMark;
  #hasStartedClock = false;

  constructor(scene: ClusterScene) {
    this.#scene = scene;
    this.#seen = scene.mark();
  }

  /** Attributes everything in the run so far to the script. */
  accept(): void {
    this.#seen = this.#scene.mark();
  }

  /** Returns what has happened since the last call of this method or of `accept`. */
  take(): Change | undefined {
    const before = this.#seen;
    this.accept();
    const { position, atMs } = this.#seen;
    if (position < before.position || atMs < before.atMs) return 'earlier';
    if (atMs > before.atMs) return 'time';
    return position > before.position ? 'input' : undefined;
  }

  hasInputsSince(mark: RunMark | undefined): boolean {
    return this.#scene.guard.wouldLose({ from: mark?.position ?? 0 });
  }

  /**
   * Protects the changes in a run that came from another window or from before a reload. They lie between the last
   * step that the script reached alone and the point from which it went on.
   */
  claim({ isScripted, state, index, marks, resumedAt }: PlayerSnapshot): void {
    if (isScripted) return;
    const from = marks.findLast((mark) => mark?.isScripted)?.position ?? 0;
    const to = state.kind === 'taken-over' ? undefined : ((resumedAt ?? marks[index])?.position ?? from);
    this.#scene.guard.claim(from, to);
  }

  /** Starts the cluster's clock for the viewer's first input, to show its effect. */
  startClock(): void {
    if (!this.#hasStartedClock) this.#scene.setPace(speedOf(this.#scene).peek());
    this.#hasStartedClock = true;
  }

  /** Returns the clock to the script. */
  stopClock(): void {
    this.#scene.setPace('paused');
    this.#hasStartedClock = false;
  }
}
