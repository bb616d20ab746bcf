/** Records and checks demos. It needs the whole simulator, so pages import it on demand. */

import type { Task } from '#course/base/task.ts';
import { recordSteps } from '#course/demo/record-steps.ts';
import {
  type ChangedStep,
  type ReplayedStep,
  replayRecording,
  verifyRecording,
} from '#course/demo/verify-recording.ts';
import { checkEntries } from '#course/run/replay.ts';
import { readRun } from '#course/run/saved-run.ts';
import { type Start, toStart } from '#course/start/start.ts';
import '#shell/programs/index.ts';
import type { Lang } from '#i18n/language.ts';
import { buildCluster, openSessions } from '#widgets/workbench/scene/cluster-scene.ts';
import { isLimitProblem, limitText } from '#widgets/workbench/scene/notice-text.ts';
import { sceneTexts } from '#widgets/workbench/scene/texts.ts';
import type { SlideOf } from './deck.ts';
import { actionText } from './step-action.ts';
import { deckTexts } from './texts.ts';

export type Demo = Pick<SlideOf<'demo'>, 'start' | 'hosts' | 'steps'>;

const TITLE_LENGTH = 60;

export function* startSimulation(start: Start, lang: Lang) {
  const simulation = yield* buildCluster(start);
  openSessions(simulation, lang);
  return simulation;
}

const shorten = (title: string) =>
  title.length > TITLE_LENGTH ? `${title.slice(0, TITLE_LENGTH - 1)}…` : title;

/** Converts a saved run (the `run` field of a share link) to a demo. Returns an error message if that is impossible. */
export function* recordDemo(saved: string, lang: Lang): Task<Demo | string> {
  const text = deckTexts(lang);
  const decoded = yield* readRun(saved);
  if (!decoded.ok && isLimitProblem(decoded.problem))
    return limitText(sceneTexts(lang), decoded.problem, decoded.detail);
  if (!decoded.ok || decoded.isCut) return text('record.unreadable');
  const { run } = decoded;
  const start = toStart(run.scenario, run.seed);
  const simulation = yield* buildCluster(start);
  const { entries, stop } = checkEntries(simulation, run);
  if (stop) return text('record.unreadable');
  const startMs = run.startMs ?? simulation.startMs;
  const steps = yield* recordSteps(() => startSimulation(start, lang), {
    entries,
    startMs,
    endMs: run.endMs,
  });
  if (typeof steps === 'string') return text(`record.${steps}`);
  const hosts = Object.keys(simulation.world.hardware.hosts);
  return {
    start,
    hosts,
    steps: steps.map((step) => ({ ...step, title: shorten(actionText(step, lang)) })),
  };
}

export function* verifyDemo({ start, steps }: Demo, lang: Lang): Task<ChangedStep[]> {
  return yield* verifyRecording(yield* startSimulation(start, lang), steps);
}

export function* replayDemo({ start, steps }: Demo, lang: Lang): Task<ReplayedStep[]> {
  return yield* replayRecording(yield* startSimulation(start, lang), steps);
}
