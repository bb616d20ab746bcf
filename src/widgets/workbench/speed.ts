import { type Signal, signal } from '@preact/signals';
import type { Pace } from './scene/pace.ts';
import type { ClusterScene } from './scene/page-scenes.ts';

type Speed = Exclude<Pace, 'paused' | 'event'>;

const speeds = new WeakMap<ClusterScene, Signal<Speed>>();

/** The speed selected in a scene's toolbar. Unlike the scene's pace, it keeps its value while the clock is paused. */
export function speedOf(scene: ClusterScene): Signal<Speed> {
  const speed = speeds.get(scene) ?? signal<Speed>('10');
  speeds.set(scene, speed);
  return speed;
}
