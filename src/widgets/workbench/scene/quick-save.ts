import { encodePlainRun } from '#course/run/saved-run.ts';
import type { ClusterScene } from './page-scenes.ts';

/**
 * The maximum length of an uncompressed run, while working and when leaving the page. Longer runs are compressed, so
 * that they cannot fill the browser's storage.
 */
const PLAIN_LENGTH_MAX = { working: 1_000_000, leaving: 100_000 };

/**
 * Serialises the scene's run like `scene.save`, but skips compression and the hash of the simulator's state, which
 * would block the page while the learner types. A very long run still uses `scene.save`.
 */
export function quickSave(scene: ClusterScene, isLeaving = false): string | undefined {
  const run = scene.snapshot();
  if (!run) return undefined;
  const text = encodePlainRun(run);
  return text.length > PLAIN_LENGTH_MAX[isLeaving ? 'leaving' : 'working'] ? scene.save() : text;
}
