/**
 * The page's registry of scenes. A scene is a running simulation, shared by all widgets that use the same scene name.
 */

import { effect, signal } from '@preact/signals';
import { type Start, toStart } from '#course/start/start.ts';
import type { Lang } from '#i18n/language.ts';
import type { ShellWorld } from '#shell/types.ts';
import { NotLoaded } from '#simulator/kernel/not-loaded.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { observableList } from '../../ui/frame/observable-list.ts';
import type { ClockSpeed } from './clock-speed.ts';
import { runPageClock } from './page-clock.ts';
import { Scene } from './scene.ts';

export type ClusterScene = Scene<ShellWorld>;

export interface SceneOptions {
  /** The initial state: a Start, or the name of a cluster without setup. */
  readonly scenario: string | Start;
  readonly seed?: number;
  /** Language of the page. */
  readonly lang: Lang;
  readonly pace?: Exclude<ClockSpeed, 'event'>;
  /**
   * When the shell's programs are downloaded: `all` at the start, or `on-demand`. In the latter case, an input that
   * needs a missing program takes effect after the download, not within `apply`.
   */
  readonly programs?: 'all' | 'on-demand';
  /** Downloads the precomputed, packed initial World of `scenario`, for a page whose HTML does not embed it. */
  readonly loadWorld?: (() => Promise<string | undefined>) | undefined;
  /** Loads any other dependencies before the first run begins. */
  readonly loadMore?: () => Promise<unknown>;
}

const scenes = new Map<string, ClusterScene>();

/** The scenes that were opened with `programs: 'on-demand'`. */
export const onDemandScenes = new WeakSet<ClusterScene>();

/** Each scene of this page with its name. */
export const pageScenes = observableList<{ readonly name: string; readonly scene: ClusterScene }>();

/**
 * Returns the named scene, creating it if necessary. It loads only when a widget activates it. The first caller's
 * options apply.
 */
export function openScene(name: string, options: SceneOptions): ClusterScene {
  const existing = scenes.get(name);
  if (existing) return existing;
  const scene = makeScene(options);
  if (options.programs === 'on-demand') onDemandScenes.add(scene);
  if (typeof document !== 'undefined') {
    scenes.set(name, scene);
    pageScenes.add({ name, scene });
    connectClock(scene);
    scene.guard.ask = async (topic) =>
      (await importWithRetry(() => import('./discard-question.tsx'))).askToDiscard(topic, options.lang);
  }
  return scene;
}

const areProgramsLoaded = signal(false);

/** Loads all shell programs. Needed before a script runs synchronously, since it cannot wait for a download halfway. */
export async function loadAllPrograms(): Promise<void> {
  await importWithRetry(() => import('#shell/programs/index.ts'));
  areProgramsLoaded.value = true;
}

export const hasAllPrograms = (): boolean => areProgramsLoaded.value;

/**
 * Asserts that all shell programs are loaded.
 * @throws NotLoaded until `loadAllPrograms` has finished.
 */
export function requireAllPrograms(): void {
  if (!areProgramsLoaded.peek()) throw new NotLoaded('all programs', loadAllPrograms);
}

function makeScene({
  scenario,
  lang,
  seed,
  pace = '1',
  programs = 'all',
  loadWorld,
  loadMore,
}: SceneOptions): ClusterScene {
  const start = toStart(scenario, seed);
  return new Scene<ShellWorld>({
    start,
    pace,
    async load() {
      const [{ clusterRuntime }, packed] = await Promise.all([
        importWithRetry(() => import('./cluster-scene.ts')),
        loadWorld?.(),
        programs === 'all' && loadAllPrograms(),
        loadMore?.(),
      ]);
      return clusterRuntime(lang, packed ? { start, packed } : undefined);
    },
  });
}

/** Drives the scene from the page clock whenever it is ready and running. */
function connectClock(scene: ClusterScene): void {
  effect(() => {
    const isIdle = scene.pace.value === 'paused' || scene.isLed.value || scene.isSuspended.value;
    if (scene.status.value !== 'ready' || isIdle) return undefined;
    return runPageClock((realMs, hasTime) => scene.tick(realMs, hasTime));
  });
}
