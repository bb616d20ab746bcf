/** Stops the clock of a forgotten page, whose run would otherwise outgrow the longest recording. */
import { effect } from '@preact/signals';
import type { Pace } from '../../workbench/scene/pace.ts';
import type { ClusterScene } from '../../workbench/scene/page-scenes.ts';

export const IDLE_MINUTES = 30;

/** The next input starts the clock again. Returns a function that stops watching. */
export function pauseWhenIdle(scene: ClusterScene, onChange: (isIdle: boolean) => void): () => void {
  let since = { activity: '', atMs: 0 };
  let interrupted: Pace | undefined;
  const activityNow = () => `${scene.generation.value} ${scene.pace.value} ${scene.mark().position}`;
  return effect(() => {
    scene.version.value;
    const atMs = scene.nowMs.value;
    const pace = scene.pace.value;
    if (activityNow() !== since.activity) {
      if (interrupted && pace === 'paused' && !scene.isInPast.peek()) scene.setPace(interrupted);
      if (interrupted) onChange(false);
      interrupted = undefined;
    } else if (pace !== 'paused' && pace !== 'event' && atMs - since.atMs >= IDLE_MINUTES * 60_000) {
      interrupted = pace;
      scene.setPace('paused');
      onChange(true);
    } else return;
    since = { activity: activityNow(), atMs };
  });
}
