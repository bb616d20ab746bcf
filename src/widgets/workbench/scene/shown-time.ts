/** The scene's time as its controls show it. */
import { type ReadonlySignal, useComputed } from '@preact/signals';
import { useRef } from 'preact/hooks';
import type { Pace } from './pace.ts';
import type { ClusterScene } from './page-scenes.ts';

/** A clock that runs fast moves four or five times a second, and not with each picture of the page. */
const STEP_MS: Readonly<Record<Pace, number>> = {
  paused: 1_000,
  '1': 1_000,
  '10': 2_000,
  '60': 15_000,
  event: 15_000,
};

/** The moment that is shown, and the end of the run, in milliseconds of virtual time: rounded down and up. */
export function useShownTime(scene: ClusterScene): {
  readonly nowMs: ReadonlySignal<number>;
  readonly endMs: ReadonlySignal<number>;
} {
  const steps = (ms: number) => (ms - scene.startMs.value) / STEP_MS[scene.pace.value];
  const lastMs = useRef(0);
  return {
    nowMs: useComputed(() => {
      const nowMs = scene.nowMs.value;
      const roundMs = scene.startMs.value + Math.floor(steps(nowMs)) * STEP_MS[scene.pace.value];
      // Larger steps are no reason for a clock to go back.
      lastMs.current = lastMs.current <= nowMs ? Math.max(lastMs.current, roundMs) : roundMs;
      return lastMs.current;
    }),
    endMs: useComputed(
      () => scene.startMs.value + Math.ceil(steps(scene.endMs.value)) * STEP_MS[scene.pace.value],
    ),
  };
}
