import { computed } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { latestRequest } from '../../../shell/requests.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { pageDownloads } from './panels/on-demand.ts';

/** How long a repaint waits: after a request has begun or ended, after an event, and while only time passes. */
const WAIT_MS = { request: 30, event: 250, time: 1000 } as const;
/** Where a repaint is slow, the next one waits this many times as long, up to a limit, to leave time for clicks. */
const BACKOFF = { factor: 20, mostMs: 2000 } as const;

/**
 * Rerenders shortly after the World changes, and at once after a rewind or undo. Returns a counter to use as a memo
 * dependency.
 */
export function useWorldChanges(scene: ClusterScene, isShown: boolean): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    if (!isShown) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let dueMs = Number.POSITIVE_INFINITY;
    let backoffMs = 0;
    let version = scene.version.peek();
    const renderWithin = (leastMs: number) => () => {
      const waitMs = Math.max(leastMs, backoffMs);
      if (performance.now() + waitMs >= dueMs) return;
      dueMs = performance.now() + waitMs;
      clearTimeout(timer);
      timer = setTimeout(() => {
        dueMs = Number.POSITIVE_INFINITY;
        const beganMs = performance.now();
        setCount((before) => before + 1);
        // Preact has rendered before this runs.
        queueMicrotask(() => {
          backoffMs = Math.min(BACKOFF.mostMs, BACKOFF.factor * (performance.now() - beganMs));
        });
      }, waitMs);
    };
    const requests = computed(() => {
      void scene.version.value;
      const latest = scene.world && latestRequest(scene.world);
      return `${latest?.number} ${latest?.exitCode}`;
    });
    const stops = [
      scene.redraws.subscribe(() => {
        renderWithin(version === scene.version.peek() ? WAIT_MS.time : WAIT_MS.event)();
        version = scene.version.peek();
      }),
      // Show a click's result right after the click's own paint.
      requests.subscribe(() => {
        backoffMs = 0;
        renderWithin(WAIT_MS.request)();
      }),
    ];
    return () => {
      for (const stop of stops) stop();
      clearTimeout(timer);
    };
  }, [scene, isShown]);
  return count + scene.generation.value + pageDownloads.value;
}
