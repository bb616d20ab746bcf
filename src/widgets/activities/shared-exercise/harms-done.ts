/** The harm in a saved run of a drill with steps, found as grading finds it. */
import { ownHarms } from '../../../course/drill/own-harms.ts';
import type { Exercise } from '../../../course/exercise/exercise.ts';
import { checkEntries, replayRun } from '../../../course/replay.ts';
import { readRun } from '../../../course/saved-run.ts';
import type { Start } from '../../../course/start/start.ts';
import { type Task, withDownloads } from '../../../course/task.ts';
import { download } from '../../ui/frame/download.ts';
import { buildCluster } from '../../workbench/scene/cluster-scene.ts';
import { checkSentences } from './sentences.ts';

/** One sentence for each harm; undefined if the run cannot be replayed. */
export function* harmsDone(drill: Exercise, start: Start, saved: string): Task<string[] | undefined> {
  const { lang } = drill;
  const read = yield* readRun(saved);
  if (!read.ok) return undefined;
  const harms = yield* withDownloads(function* () {
    return yield* ownHarms(drill, yield* buildCluster(start, lang), checkSentences(lang));
  }, download);
  const run = yield* buildCluster(start, lang);
  const stop = yield* replayRun(run, { ...read.run, ...checkEntries(run, read.run) }, undefined, download);
  return stop ? undefined : harms.filter(({ isMet }) => isMet(run.world)).map(({ text }) => text);
}
