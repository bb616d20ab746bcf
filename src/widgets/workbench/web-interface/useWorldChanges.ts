import { computed } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { latestRequest } from '#shell/requests.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { pageDownloads } from './panels/on-demand.ts';

/**
 * The delay before a repaint: after a request has begun or ended, after a simulator event, and after a mere clock
 * tick.
 */
const WAIT_MS = { request: 30, event: 250, time: 1000 } as const;
/** Delays the next repaint by `factor` times the duration of the last one, up to `mostMs`, to leave time for clicks. */
const BACKOFF = { factor: 20, mostMs: 2000 } as const;

/**
 * Rerenders shortly after the World changes, and at once after a rewind or undo. Returns a counter to use as a memo
 * dependency.
 */
export function useWorldChanges(scene: ClusterScene, isShown: boolean): number {
  const changesSoFar = () => scene.version.peek() + scene.redraws.peek();
  const [count, setCount] = useState(changesSoFar);
  useEffect(() => {
    if (!isShown) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let dueMs = Number.POSITIVE_INFINITY;
    let backoffMs = 0;
    let version = scene.version.peek();
    const renderWithin = (minDelayMs: number) => () => {
      const waitMs = Math.max(minDelayMs, backoffMs);
      if (performance.now() + waitMs >= dueMs) return;
      dueMs = performance.now() + waitMs;
      clearTimeout(timer);
      timer = setTimeout(() => {
        dueMs = Number.POSITIVE_INFINITY;
        const beganMs = performance.now();
        setCount(changesSoFar());
        // Measure the duration in a microtask, which runs after Preact has rendered.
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
      // Skip the backoff when a request begins or ends, so that the result of a click appears promptly.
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
