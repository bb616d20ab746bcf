/** Checks saved progress against a replay of its run: a step only counts if its goals are reached there. */
import type { ShellWorld } from '../../shell/types.ts';
import type { Simulation } from '../../simulator/kernel/simulation.ts';
import type { Lab } from '../lab/lab.ts';
import type { SavedRun } from '../saved-run.ts';
import { type StageMark, simulationStage } from '../script/stage.ts';
import { hasSetup, toStart } from '../start/start.ts';
import type { Task } from '../task.ts';
import { type LabHistory, LabRun } from './attempt.ts';
import type { LabProgress } from './progress.ts';

const POLL_MS = 1000;

/** Where the learner's own part begins: after the logins and, in a released link, after the setup in its journal. */
function firstMark(lab: Lab, { scenario, entries, endMs }: SavedRun, startMs: number): StageMark {
  const setup = hasSetup(toStart(scenario)) ? [] : lab.before.flatMap(({ commands }) => commands);
  const lastLine = setup.at(-1)?.line;
  const matches = entries.flatMap(({ input }, index) =>
    input.kind === 'shell.line' && input.text === lastLine ? [index + 1] : [],
  );
  const position = matches[setup.filter(({ line }) => line === lastLine).length - 1];
  if (position !== undefined) return { position, atMs: entries[position]?.atMs ?? endMs };
  const logins = entries.findIndex(({ input, atMs }) => input.kind !== 'shell.open' || atMs > startMs);
  return { position: logins < 0 ? entries.length : logins, atMs: startMs };
}

function* replayUntil(
  simulation: Simulation<ShellWorld>,
  { position, atMs }: StageMark,
  isDone = () => true,
): Task<void> {
  const hasArrived = () => simulation.position >= position && simulation.nowMs >= atMs;
  while (simulation.isInPast && !(hasArrived() && isDone())) {
    const leftMs = atMs - simulation.nowMs;
    simulation.replayStep(leftMs > 0 ? Math.min(leftMs, POLL_MS) : POLL_MS);
    yield simulation.nowMs / Math.max(1, simulation.endMs);
  }
}

/** `simulation` is a fresh one of the run's Start. Answers are not in the journal, so they are taken on trust. */
export function* verifyProgress(
  lab: Lab,
  simulation: Simulation<ShellWorld>,
  saved: SavedRun,
  progress: LabProgress,
): Task<LabHistory> {
  const run = new LabRun(lab, simulationStage(simulation));
  simulation.load(saved);
  yield* replayUntil(simulation, firstMark(lab, saved, simulation.startMs));
  run.begin();
  while (run.stepIndex < progress.step) {
    const { position = 0, atMs = 0 } = progress.marks[run.stepIndex + 1] ?? {};
    const finishedAt = { position, atMs: simulation.startMs + atMs };
    yield* replayUntil(simulation, finishedAt, () => run.look().every(({ isMet }) => isMet));
    for (const { id } of run.questions()) run.settle(id);
    if (!run.advance()) break;
  }
  return run.history;
}
