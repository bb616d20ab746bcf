import { type Signal, signal } from '@preact/signals';
import type { ClockSpeed } from './scene/clock-speed.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

type RunningSpeed = Exclude<ClockSpeed, 'paused' | 'event'>;

const speeds = new WeakMap<ClusterScene, Signal<RunningSpeed>>();

/**
 * Returns the signal with the clock speed selected in the workbench's toolbar. Unlike `scene.pace`, it keeps its
 * value while the clock is paused.
 */
export function speedOf(scene: ClusterScene): Signal<RunningSpeed> {
  const speed = speeds.get(scene) ?? signal<RunningSpeed>('10');
  speeds.set(scene, speed);
  return speed;
}
