import { encodePlainRun } from '../../../course/saved-run.ts';
import type { ClusterScene } from './page-scenes.ts';

/** A longer run is compressed after all, so that it cannot fill the browser's storage. */
const PLAIN_LENGTH_MAX = 100_000;

/** Like `scene.save`, but without compression and the World's fingerprint, which would block the page while the learner types. */
export function quickSave(scene: ClusterScene): string | undefined {
  const run = scene.snapshot();
  if (!run) return undefined;
  const text = encodePlainRun(run);
  return text.length > PLAIN_LENGTH_MAX ? scene.save() : text;
}
