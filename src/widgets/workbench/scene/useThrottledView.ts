/** Derives a view from a scene's World, and recomputes it at a throttled rate when the World changes. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { ShellWorld } from '#shell/types.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import type { ClusterScene } from './page-scenes.ts';
import { prerenderedScenes } from './prerendered.ts';

/**
 * The bounds of the pause between updates. An update can take longer than a frame, and slower ones get longer pauses.
 */
const PAUSE_MS = { least: 400, most: 1000 } as const;
/** The pause as a multiple of the last update's duration, which leaves the remaining time for input. */
const PAUSE_FACTOR = 20;
const FIRST_PAUSE_MS = 200;

interface ViewOptions {
  /** Other dependencies of the view. */
  readonly dependencies: readonly unknown[];
  /** Whether the view changes as time passes, even without events. */
  readonly followsTime?: boolean;
  /** Whether the widget is visible. While it is hidden, the view is not recomputed. */
  readonly isShown?: boolean;
}

/**
 * Returns the latest result of `compute`. `load` imports the module that `compute` needs; the result is undefined
 * until that module and the simulator have loaded.
 */
export function useThrottledView<Module, View>(
  scene: ClusterScene,
  load: () => Promise<Module>,
  compute: (module: Module, world: ShellWorld) => View,
  { dependencies, followsTime = false, isShown = true }: ViewOptions,
): View | undefined {
  const [view, setView] = useState<View | undefined>(undefined);
  /** The loaded module, cached because importing it each time costs as much as computing the view. */
  const module = useRef<Module>();
  useEffect(() => {
    if (!isShown) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isCancelled = false;
    let pauseMs: number = PAUSE_MS.least;
    const update = async () => {
      module.current ??= await importWithRetry(load);
      timer = undefined;
      if (!scene.world || isCancelled) return;
      const beganMs = performance.now();
      const nextView = compute(module.current, scene.world);
      const computeMs = performance.now() - beganMs;
      // Compute and render in separate tasks to keep input responsive.
      await new Promise((resolve) => setTimeout(resolve));
      if (isCancelled) return;
      const drawnFromMs = performance.now();
      setView(() => nextView);
      // Let the render finish, so that its cost is measured.
      await undefined;
      const costMs = computeMs + performance.now() - drawnFromMs;
      pauseMs = Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, PAUSE_FACTOR * costMs));
    };
    // In a lab, the first update waits a little, so that a line that was entered early is answered before it.
    if (prerenderedScenes.has(scene)) timer = setTimeout(() => void update(), FIRST_PAUSE_MS);
    else if (scene.status.peek() === 'ready') void update();
    let version: number | undefined;
    const stop = scene.redraws.subscribe(() => {
      if (scene.status.peek() !== 'ready' || (!followsTime && version === scene.version.peek())) return;
      version = scene.version.peek();
      timer ??= setTimeout(() => void update(), pauseMs);
    });
    return () => {
      isCancelled = true;
      stop();
      clearTimeout(timer);
    };
  }, [scene, isShown, ...dependencies]);
  return view;
}
