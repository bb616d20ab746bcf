/** What a widget tells of its scene, told anew a moment after something has happened. */

import { useEffect, useRef, useState } from 'preact/hooks';
import type { ShellWorld } from '../../../shell/types.ts';
import { download } from '../../ui/frame/download.ts';
import type { ClusterScene } from './page-scenes.ts';

/** Telling may cost more than a frame: so long a pause at least, and where it takes long a longer one. */
const PAUSE_MS = { least: 400, most: 1000 } as const;
/** Pauses are so many times as long as the telling before them: the rest is for keys and clicks. */
const REST = 20;

interface Subject {
  /** What else the telling depends on. */
  readonly about: readonly unknown[];
  /** Does it change while time passes and nothing happens? */
  readonly followsTime?: boolean;
  /** A hidden widget keeps what it was told last. */
  readonly isShown?: boolean;
}

/** `load` brings what is needed to `tell`; it comes to the page with the simulator. Undefined until then. */
export function useTelling<Late, Told>(
  scene: ClusterScene,
  load: () => Promise<Late>,
  tell: (late: Late, world: ShellWorld) => Told,
  { about, followsTime = false, isShown = true }: Subject,
): Told | undefined {
  const [told, setTold] = useState<Told | undefined>(undefined);
  /** To ask for it each time costs as much as to tell. */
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
      // To reckon and to draw are a task each: a key that is pressed meanwhile need not wait for both.
      await new Promise((resolve) => setTimeout(resolve));
      if (isGone) return;
      const drawnFromMs = performance.now();
      setTold(() => news);
      // It is drawn before this goes on.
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
