/**
 * Connects the cluster or pool picture to its scene (the running simulation). Lazily loads the code in `model/` that
 * builds the view, keeps the view current and applies faults.
 */
import type { ReadonlySignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { World } from '#simulator/cluster.ts';
import type { Input } from '#simulator/kernel/types.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { useIsShown } from '../../ui/frame/useIsShown.ts';
import type { ClusterView, FaultAction } from './view.ts';

type Model = typeof import('./model/index.ts');

/** The part of a scene that a picture uses. */
export interface PictureScene {
  readonly world: World | undefined;
  /** Changes whenever the picture may need redrawing. */
  readonly redraws: ReadonlySignal<unknown>;
  wake(): Promise<void>;
  apply(...inputs: readonly Input[]): void;
}

export interface Picture<View> {
  /** The ref to attach to the picture's root element. The view is not updated while that element is hidden. */
  readonly ref: RefObject<HTMLDivElement>;
  readonly view: View | undefined;
  readonly error: string | undefined;
  actions(key: string): Promise<readonly FaultAction[]>;
  apply(action: FaultAction): void;
}

/** The shortest time between two updates of a picture. */
export const MIN_INTERVAL_MS = 150;
const MAX_INTERVAL_MS = 1000;
/**
 * The update interval as a multiple of the last update's duration. A slow device thus spends about a tenth of its
 * time on updates and the rest on input.
 */
const INTERVAL_FACTOR = 10;

let model: Model | undefined;

export async function loadModel(): Promise<Model> {
  model ??= await importWithRetry(() => import('./model/index.ts'));
  return model;
}

export function usePicture<Module, View>(
  scene: PictureScene,
  /** Loads the code that `build` needs. It is called only once the scene has a World. */
  load: () => Promise<Module>,
  build: (module: Module, world: World) => View,
  dependencies: readonly unknown[],
  /** A prerendered view to begin with. The first update is then delayed, so that a waiting command runs first. */
  initial?: View,
): Picture<View> {
  const lang = useLang();
  const [view, setView] = useState(initial);
  const isInitial = useRef(initial !== undefined);
  const [error, setError] = useState<string>();
  const ref = useRef<HTMLDivElement>(null);
  const isShown = useIsShown(ref);
  const refresh = useRef<() => void>();
  const report = (cause: unknown) => setError(cause instanceof Error ? cause.message : String(cause));

  useEffect(() => {
    if (!isShown) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isActive = true;
    let nextAtMs = 0;
    let renderedJson = '';
    const update = async () => {
      timer = undefined;
      const loaded = scene.world && (await load());
      if (!isActive || !loaded || !scene.world) return;
      const startMs = performance.now();
      const next = build(loaded, scene.world);
      const json = JSON.stringify(next);
      if (json !== renderedJson) setView(next);
      renderedJson = json;
      setError(undefined);
      const intervalMs = (performance.now() - startMs) * INTERVAL_FACTOR;
      nextAtMs = startMs + Math.min(MAX_INTERVAL_MS, Math.max(MIN_INTERVAL_MS, intervalMs));
    };
    const fail = (cause: unknown) => {
      nextAtMs = performance.now() + MAX_INTERVAL_MS;
      report(cause);
    };
    const updateAfter = (delayMs: number) => {
      timer = setTimeout(() => update().catch(fail), delayMs);
    };
    const schedule = () => {
      if (timer !== undefined || !scene.world) return;
      const isFirst = isInitial.current;
      isInitial.current = false;
      // Nest two timers, so that the first delay starts only after the long task that opens the run has ended.
      if (isFirst) timer = setTimeout(() => updateAfter(MIN_INTERVAL_MS));
      else updateAfter(nextAtMs - performance.now());
    };
    refresh.current = () => {
      clearTimeout(timer);
      updateAfter(0);
    };
    const stop = scene.redraws.subscribe(schedule);
    return () => {
      isActive = false;
      clearTimeout(timer);
      stop();
    };
  }, [scene, lang, isShown, ...dependencies]);

  return {
    ref,
    view,
    error,
    async actions(key) {
      try {
        const [{ faultActions }] = await Promise.all([loadModel(), scene.world ? undefined : scene.wake()]);
        return scene.world ? faultActions(scene.world, key, lang) : [];
      } catch (cause) {
        report(cause);
        return [];
      }
    },
    apply({ inputs }) {
      scene.apply(...inputs);
      refresh.current?.();
    },
  };
}

export interface ClusterSource {
  readonly scene: PictureScene;
  readonly conceal?: boolean | undefined;
  /** The view to show until the simulator has loaded, for example one rendered on the server. */
  readonly initial?: ClusterView | undefined;
  readonly adapt?: ((view: ClusterView) => ClusterView) | undefined;
}

export function useClusterPicture(source: ClusterSource): Picture<ClusterView> {
  const { scene, conceal = false, initial, adapt } = source;
  const lang = useLang();
  const build = ({ clusterView }: Model, world: World): ClusterView => {
    const view = clusterView(world, lang, conceal);
    return adapt?.(view) ?? view;
  };
  return usePicture(scene, loadModel, build, [conceal, adapt], initial);
}
