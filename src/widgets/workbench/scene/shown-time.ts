/** Rounds the simulation time for display in the clock controls. */
import { type ReadonlySignal, useComputed } from '@preact/signals';
import { useRef } from 'preact/hooks';
import type { ClockSpeed } from './clock-speed.ts';
import type { ClusterScene } from './page-scenes.ts';

/**
 * The step to which the time is rounded at each speed, so that a fast clock updates four or five times a second
 * instead of on every frame.
 */
const STEP_MS: Readonly<Record<ClockSpeed, number>> = {
  paused: 1_000,
  '1': 1_000,
  '10': 2_000,
  '60': 15_000,
  event: 15_000,
};

/** Returns a signal with the current virtual time in milliseconds, rounded down to the step for the current speed. */
export function useShownTime(scene: ClusterScene): { readonly nowMs: ReadonlySignal<number> } {
  const lastMs = useRef(0);
  return {
    nowMs: useComputed(() => {
      void scene.redraws.value;
      const nowMs = scene.nowMs.peek();
      const roundMs = nowMs - ((nowMs - scene.startMs.value) % STEP_MS[scene.pace.value]);
      // Switching to a larger step must not make the clock go backwards.
      lastMs.current = lastMs.current <= nowMs ? Math.max(lastMs.current, roundMs) : roundMs;
      return lastMs.current;
    }),
  };
}
