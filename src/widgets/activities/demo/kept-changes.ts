/** Tracks the steps in which the viewer changed the cluster, and sets aside a run whose changes a jump discards. */
import { type Signal, signal } from '@preact/signals';
import type { SavedRun } from '../../../course/run/saved-run.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

export class KeptChanges {
  /** The discarded run and its position as link fields. It stays until the viewer changes something again. */
  readonly discarded: Signal<{ readonly run: SavedRun; readonly fields: Fields } | undefined> =
    signal(undefined);
  readonly #scene: ClusterScene;
  #steps: readonly number[] = [];
  #restoredFields: Fields | undefined;

  constructor(scene: ClusterScene) {
    this.#scene = scene;
  }

  /** The link field that lists the indexes of the changed steps. */
  get linkFields(): Fields {
    return this.#steps.length > 0 ? { changed: this.#steps.join('-') } : {};
  }

  /** Starts over for a new run, which may come from a link with these fields. */
  reset(fields?: Fields): void {
    this.#steps = fields?.changed?.match(/\d+/g)?.map(Number) ?? [];
    this.discarded.value = undefined;
  }

  add(step: number): void {
    this.#steps = [...new Set([...this.#steps, step])];
    this.discarded.value = undefined;
  }

  /**
   * Call this before the run goes back to the start of a step. If that discards changes and `position` is given, the
   * run is set aside for `undo`.
   */
  discardFrom(step: number, position?: () => Fields): void {
    if (this.#steps.every((one) => one < step)) return;
    const run = position && this.#scene.snapshot();
    if (run) this.discarded.value = { run, fields: position() };
    this.#steps = this.#steps.filter((one) => one < step);
  }

  /** Loads the discarded run as the scene's next run, which has to begin with `takeRestoredFields`. */
  async undo(): Promise<void> {
    const discarded = this.discarded.peek();
    if (!discarded) return;
    this.#restoredFields = discarded.fields;
    await this.#scene.play(discarded.run);
    this.#restoredFields = undefined;
  }

  takeRestoredFields(): Fields | undefined {
    const fields = this.#restoredFields;
    this.#restoredFields = undefined;
    return fields;
  }
}
