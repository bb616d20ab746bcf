import { encodePlainRun } from '../../../course/saved-run.ts';
import type { ClusterScene } from './page-scenes.ts';

/** A longer run is compressed after all, so that it cannot fill the browser's storage. */
const PLAIN_LENGTH_MAX = 100_000;

/** Like `scene.save`, but without compression and fingerprints, which would block the page while the learner types. */
export function quickSave(scene: ClusterScene): string | undefined {
  const { run } = scene;
  if (!run) return undefined;
  const { position, atMs } = scene.mark();
  const text = encodePlainRun({ ...run, entries: run.entries.slice(0, position), endMs: atMs });
  return text.length > PLAIN_LENGTH_MAX ? scene.save() : text;
}
