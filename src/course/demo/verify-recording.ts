/** Replays a recorded demo and finds the steps whose outcome differs from the recording. */
import { isRequestSession } from '#shell/requests.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Simulation } from '#simulator/kernel/simulation.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { fingerprintOf } from '../base/fingerprint.ts';
import type { Task } from '../base/task.ts';
import { hostStates } from '../run/outcome.ts';
import { simulationTarget } from '../script/target.ts';
import { highlightPattern, markableLines } from './highlight.ts';
import { DemoPlayer } from './player.ts';
import { printedWords, progressFingerprint } from './recorded-state.ts';
import {
  commandOf,
  endsAsRecorded,
  playableSteps,
  type RecordedStep,
  type StepOutcome,
} from './recording.ts';

export interface ChangedStep {
  readonly index: number;
  /** The step's outcome in the replay. Undefined if the step cannot be played, which ends the replay. */
  readonly outcome: StepOutcome | undefined;
  /** The step no longer prints its highlighted line. */
  readonly isHighlightLost?: true;
}

/** The result of replaying one step. `words` holds the distinct words of its output, for comparing two replays. */
export interface ReplayedStep {
  readonly outcome: StepOutcome;
  /** The lines of its output that can be highlighted. */
  readonly lines: readonly string[];
  readonly words: string;
}

/** Returns the cluster state and exit code after a step. `firstEvent` is the number of events before the step. */
export function stepOutcome(
  world: Readonly<ShellWorld>,
  step: Pick<RecordedStep, 'actions'>,
  firstEvent: number,
): StepOutcome {
  const isClick = step.actions[0]?.input.kind === 'shell.request';
  const isOwn = (session: string) => (isClick ? isRequestSession(session) : session === commandOf(step)?.on);
  const exitCode = world.events
    .slice(firstEvent)
    .flatMap((event) =>
      isEventOfType(event, 'shell.command-ended') && isOwn(event.data.session) ? [event.data.exitCode] : [],
    )
    .at(-1);
  return { state: fingerprintOf(hostStates(world)), progress: progressFingerprint(world), exitCode };
}

function completes(player: DemoPlayer): boolean {
  try {
    return player.completeStep() === undefined;
  } catch {
    // A deck file may name a host or disk that its cluster does not have.
    return false;
  }
}

/** Replays the steps on `simulation`, a fresh run of the demo's Start. Stops before a step that cannot be played. */
export function* replayRecording(
  simulation: Simulation<ShellWorld>,
  steps: readonly RecordedStep[],
): Task<ReplayedStep[]> {
  const player = new DemoPlayer(playableSteps(steps), simulationTarget(simulation));
  const replayed: ReplayedStep[] = [];
  for (const [index, step] of steps.entries()) {
    yield index / steps.length;
    const [firstEvent, firstChunk] = [simulation.world.events.length, simulation.world.output.length];
    if (!completes(player)) break;
    const { world } = simulation;
    const output = world.output.slice(firstChunk);
    const lines = markableLines(output, commandOf(step)?.on);
    replayed.push({ outcome: stepOutcome(world, step, firstEvent), lines, words: printedWords(output) });
  }
  return replayed;
}

function lacksHighlight({ highlight }: RecordedStep, lines: readonly string[]): boolean {
  if (!highlight?.trim()) return false;
  const pattern = highlightPattern(highlight);
  return !lines.some((line) => pattern.test(line));
}

export function* verifyRecording(
  simulation: Simulation<ShellWorld>,
  steps: readonly RecordedStep[],
): Task<ChangedStep[]> {
  const replayed = yield* replayRecording(simulation, steps);
  return steps.slice(0, replayed.length + 1).flatMap((step, index): ChangedStep[] => {
    const { outcome, lines = [] } = replayed[index] ?? {};
    if (outcome && lacksHighlight(step, lines)) return [{ index, outcome, isHighlightLost: true }];
    return endsAsRecorded(step, outcome) ? [] : [{ index, outcome }];
  });
}
