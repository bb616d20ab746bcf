import { type Task, withDownloads } from '#course/base/task.ts';
import type { History } from '#course/exercise/attempt.ts';
import type { Exercise } from '#course/exercise/exercise.ts';
import type { Progress } from '#course/exercise/progress.ts';
import { verifyProgress } from '#course/exercise/verify.ts';
import type { SavedRun } from '#course/run/saved-run.ts';
import type { Start } from '#course/start/start.ts';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { buildCluster } from '../../workbench/scene/cluster-scene.ts';

/** Replays a saved run on a cluster of its own, and returns the steps that it has really finished. */
export function* verifySaved(lab: Exercise, start: Start, run: SavedRun, progress: Progress): Task<History> {
  const simulation = yield* buildCluster(start, lab.lang);
  return yield* withDownloads(() => verifyProgress(lab, simulation, run, progress), importWithRetry);
}
