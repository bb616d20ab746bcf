/** Checks saved progress against a replay of its run: a step only counts if its goals are reached there. */
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import type { Task } from '../base/task.ts';
import type { SavedRun } from '../run/saved-run.ts';
import { commandsOf } from '../script/script.ts';
import { type RunMark, simulationTarget } from '../script/target.ts';
import { hasSetup, toStart } from '../start/start.ts';
import { Attempt, type History } from './attempt.ts';
import type { Exercise } from './exercise.ts';
import type { Progress } from './progress.ts';

const POLL_MS = 1000;

/**
 * Finds where the learner's inputs begin: after the logins and, in links from earlier releases, after the setup
 * commands in the journal.
 */
function firstMark(lab: Exercise, { scenario, entries, endMs }: SavedRun, startMs: number): RunMark {
  const setup = hasSetup(toStart(scenario))
    ? []
    : commandsOf(lab.setups[1] ?? lab.setups[lab.revision] ?? []);
  const lastLine = setup.at(-1)?.text;
  const matches = entries.flatMap(({ input }, index) =>
    input.kind === 'shell.line' && input.text === lastLine ? [index + 1] : [],
  );
  const position = matches[setup.filter(({ text }) => text === lastLine).length - 1];
  if (position !== undefined) return { position, atMs: entries[position]?.atMs ?? endMs };
  const logins = entries.findIndex(({ input, atMs }) => input.kind !== 'shell.open' || atMs > startMs);
  return { position: logins < 0 ? entries.length : logins, atMs: startMs };
}

function* replayUntil(
  simulation: Simulation<ShellWorld>,
  { position, atMs }: RunMark,
  isDone = () => true,
): Task<void> {
  const hasArrived = () => simulation.position >= position && simulation.nowMs >= atMs;
  while (simulation.isInPast && !(hasArrived() && isDone())) {
    const leftMs = atMs - simulation.nowMs;
    simulation.replayStep(leftMs > 0 ? Math.min(leftMs, POLL_MS) : POLL_MS);
    yield simulation.nowMs / Math.max(1, simulation.endMs);
  }
}

/**
 * Replays the saved run and returns the history of the steps that it really completes. `simulation` is a fresh run of
 * the same Start. Answers are not in the journal, so they are trusted.
 */
export function* verifyProgress(
  lab: Exercise,
  simulation: Simulation<ShellWorld>,
  saved: SavedRun,
  progress: Progress,
): Task<History> {
  const run = new Attempt(lab, simulationTarget(simulation));
  simulation.load(saved);
  yield* replayUntil(simulation, firstMark(lab, saved, simulation.startMs));
  run.begin();
  while (run.stepIndex < progress.step) {
    const { position = 0, atMs = 0 } = progress.marks[run.stepIndex + 1] ?? {};
    const finishedAt = { position, atMs: simulation.startMs + atMs };
    yield* replayUntil(simulation, finishedAt, () => run.evaluate().isReached);
    for (const { id } of run.evaluate().questions) run.markAnswered(id);
    if (!run.advance()) break;
  }
  return run.history;
}
