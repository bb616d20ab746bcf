/**
 * Loads a lab, starts its cluster and connects its controller. It needs no component, so that the build can render a
 * started lab and the page can start the same one before it hydrates.
 */

import { type Signal, signal } from '@preact/signals';
import type { Exercise } from '#course/exercise/exercise.ts';
import type { Start } from '#course/start/start.ts';
import type { Lang } from '#i18n/language.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { preloadModule } from '../../ui/frame/useModule.ts';
import { showTab } from '../../workbench/browser.ts';
import { type InputMode, inputMode } from '../../workbench/input-mode.ts';
import { linkedFields } from '../../workbench/scene/linked-run.ts';
import { asOwner } from '../../workbench/scene/owner.ts';
import { type ClusterScene, openScene, type SceneOptions } from '../../workbench/scene/page-scenes.ts';
import { prerenderedScenes } from '../../workbench/scene/prerendered.ts';
import { terminalControllerOf } from '../../workbench/terminal/terminal-controller.ts';
import type { AttemptStore } from '../../workbench/useExercise.ts';
import { loadBrowserView } from '../../workbench/Workbench.tsx';
import type { LabController } from './lab-controller.ts';
import { loadClickMode, startClickTracker } from './useClickMode.ts';

export type LoadedLab = typeof import('./task-pane-parts.ts') & { readonly lab: Exercise };

export interface LabOptions extends Pick<SceneOptions, 'loadWorld'> {
  readonly lang: Lang;
  readonly id: string;
  /** The key under which the lab's state is stored in a link. */
  readonly name: string;
  readonly start: Start;
  readonly hosts: readonly string[];
  /** Replaces the built-in exercise and the lab page's store. */
  readonly host?: { readonly load: () => Promise<LoadedLab>; readonly store: AttemptStore };
}

async function loadLab(id: string, lang: Lang): Promise<LoadedLab> {
  const parts = await importWithRetry(() => import('./task-pane-parts.ts'));
  return { ...parts, lab: await parts.loadExercise(id, lang) };
}

export class LabSession {
  readonly scene: ClusterScene;
  /** The task pane's code and the exercise. The scene waits for them, so that both are ready for the first input. */
  readonly loading: Promise<LoadedLab>;
  /** The controller and the task pane's code; undefined until the lab has started. */
  readonly current: Signal<{ readonly controller: LabController; readonly parts: LoadedLab } | undefined> =
    signal();
  /** Called when the learner's progress has changed. */
  onProgress: (() => void) | undefined;
  readonly #options: LabOptions;
  #stopController: (() => void) | undefined;
  #isStopped = false;

  constructor(options: LabOptions, mode = inputMode.peek()) {
    const { lang, id, name, start, host, loadWorld } = options;
    this.#options = options;
    const clickMode = mode === 'click' && preloadModule(loadClickMode);
    this.loading = Promise.all([host?.load() ?? loadLab(id, lang), clickMode]).then(([parts]) => parts);
    this.scene = openScene(name, {
      scenario: start,
      lang,
      pace: 'paused',
      programs: 'on-demand',
      loadWorld,
      loadMore: () => this.loading,
    });
  }

  /** Starts the controller once `opening` has given the scene a run. Lines that are entered meanwhile wait for it. */
  async start(opening: Promise<unknown>): Promise<void> {
    const release = terminalControllerOf(this.scene, this.#options.hosts).hold();
    const [parts] = await Promise.all([this.loading, opening]);
    this.#startController(parts, parts.lab);
    release();
  }

  /** Starts at the first step, with everything that its view needs in this mode, so that one render completes it. */
  async startFresh(mode: InputMode): Promise<void> {
    prerenderedScenes.add(this.scene);
    const [clickMode] = await Promise.all([
      mode === 'click' && preloadModule(loadClickMode),
      mode === 'click' && preloadModule(loadBrowserView),
      this.start(this.scene.wake()),
    ]);
    const controller = this.current.peek()?.controller;
    if (!clickMode || !controller) return;
    showTab(this.scene, this.#options.hosts[0]);
    startClickTracker(clickMode, controller, this.scene);
  }

  stop(): void {
    this.#isStopped = true;
    this.#stopController?.();
  }

  #startController(parts: LoadedLab, lab: Exercise): void {
    if (this.#isStopped) return;
    this.#stopController?.();
    const { scene } = this;
    const { name, hosts, host } = this.#options;
    const record = parts.recordEvents(lab, scene);
    const controller = new parts.LabController(lab, scene, terminalControllerOf(scene, hosts), (event) => {
      asOwner(scene, () => record(event));
      this.onProgress?.();
    });
    const linked = () => {
      if (scene.source === undefined) return undefined;
      return host ? host.store.read() : linkedFields({ scene, name });
    };
    const handOver = (): boolean => {
      const other = parts.loadOtherRevision(lab, linked());
      void other?.then((exercise) => this.#startController(parts, exercise));
      return other !== undefined;
    };
    this.current.value = { controller, parts };
    // A page that supplies its own store has already chosen the revision, so the controller never switches to another.
    this.#stopController = controller.begin(linked, host ? undefined : handOver);
  }
}
