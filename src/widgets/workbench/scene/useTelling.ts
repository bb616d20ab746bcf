/** Derives a view from a scene's World, and recomputes it at a throttled rate when the World changes. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { ShellWorld } from '../../../shell/types.ts';
import { download } from '../../ui/frame/download.ts';
import type { ClusterScene } from './page-scenes.ts';

/**
 * The bounds of the pause between updates. An update can take longer than a frame, and slower ones get longer pauses.
 */
const PAUSE_MS = { least: 400, most: 1000 } as const;
/** The pause as a multiple of the last update's duration, which leaves the remaining time for input. */
const REST = 20;

interface Subject {
  /** Other dependencies of the view. */
  readonly about: readonly unknown[];
  /** Whether the view changes as time passes, even without events. */
  readonly followsTime?: boolean;
  /** A hidden widget keeps its last view. */
  readonly isShown?: boolean;
}

/** `load` imports the module that `compute` needs. Returns undefined until it and the simulator have loaded. */
export function useTelling<Late, Told>(
  scene: ClusterScene,
  load: () => Promise<Late>,
  tell: (late: Late, world: ShellWorld) => Told,
  { about, followsTime = false, isShown = true }: Subject,
): Told | undefined {
  const [told, setTold] = useState<Told | undefined>(undefined);
  /** Cached, because importing it each time costs as much as computing the view. */
  const late = useRef<Late>();
  useEffect(() => {
    if (!isShown) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let isGone = false;
    let pauseMs: number = PAUSE_MS.least;
    const tellNow = async () => {
      late.current ??= await download(load);
      timer = undefined;
      if (!scene.world || isGone) return;
      const beganMs = performance.now();
      const news = tell(late.current, scene.world);
      const toldMs = performance.now() - beganMs;
      // Compute and render in separate tasks to keep input responsive.
      await new Promise((resolve) => setTimeout(resolve));
      if (isGone) return;
      const drawnFromMs = performance.now();
      setTold(() => news);
      // Let the render finish, so that its cost is measured.
      await undefined;
      const costMs = toldMs + performance.now() - drawnFromMs;
      pauseMs = Math.min(PAUSE_MS.most, Math.max(PAUSE_MS.least, REST * costMs));
    };
    if (scene.status.peek() === 'ready') void tellNow();
    let version: number | undefined;
    const stop = scene.redraws.subscribe(() => {
      if (scene.status.peek() !== 'ready' || (!followsTime && version === scene.version.peek())) return;
      version = scene.version.peek();
      timer ??= setTimeout(() => void tellNow(), pauseMs);
    });
    return () => {
      isGone = true;
      stop();
      clearTimeout(timer);
    };
  }, [scene, isShown, ...about]);
  return told;
}
