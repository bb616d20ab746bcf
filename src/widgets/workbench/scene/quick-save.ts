import { encodePlainRun } from '../../../course/run/saved-run.ts';
import type { ClusterScene } from './page-scenes.ts';

/** A longer run is compressed after all, so that it cannot fill the browser's storage. */
const PLAIN_LENGTH_MAX = { working: 1_000_000, leaving: 100_000 };

/** Like `scene.save`, but without compression and the World's fingerprint, which would block the page while the learner types. */
export function quickSave(scene: ClusterScene, isLeaving = false): string | undefined {
  const run = scene.snapshot();
  if (!run) return undefined;
  const text = encodePlainRun(run);
  return text.length > PLAIN_LENGTH_MAX[isLeaving ? 'leaving' : 'working'] ? scene.save() : text;
}
