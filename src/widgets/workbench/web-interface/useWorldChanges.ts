import { useEffect, useState } from 'preact/hooks';
import type { ClusterScene } from '../scene/page-scenes.ts';

/** How long a repaint waits: after an event, and while only time passes. */
const WAIT_MS = { event: 250, time: 1000 } as const;

/** Renders again shortly after the World has changed, and at once when its past has. Returns a counter for memos. */
export function useWorldChanges(scene: ClusterScene): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let dueMs = Number.POSITIVE_INFINITY;
    const renderWithin = (waitMs: number) => () => {
      if (performance.now() + waitMs >= dueMs) return;
      dueMs = performance.now() + waitMs;
      clearTimeout(timer);
      timer = setTimeout(() => {
        dueMs = Number.POSITIVE_INFINITY;
        setCount((before) => before + 1);
      }, waitMs);
    };
    const stops = [
      scene.version.subscribe(renderWithin(WAIT_MS.event)),
      scene.nowMs.subscribe(renderWithin(WAIT_MS.time)),
    ];
    return () => {
      for (const stop of stops) stop();
      clearTimeout(timer);
    };
  }, [scene]);
  return count + scene.generation.value;
}
