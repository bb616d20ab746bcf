/** Replays a recorded demo and finds the steps that no longer end as they did. */
import { isRequestSession } from '../../shell/requests.ts';
import type { ShellWorld } from '../../shell/types.ts';
import type { Simulation } from '../../simulator/kernel/simulation.ts';
import { isOf } from '../../simulator/story/readings.ts';
import { fingerprintOf } from '../fingerprint.ts';
import { hostStates } from '../outcome.ts';
import { simulationStage } from '../script/stage.ts';
import type { Task } from '../task.ts';
import { DemoPlayer } from './player.ts';
import { commandOf, playableSteps, type RecordedStep } from './recording.ts';

export type StepOutcome = Pick<RecordedStep, 'state' | 'exitCode'>;

export interface ChangedStep {
  readonly index: number;
  /** Undefined if the step cannot be played. The replay ends there. */
  readonly outcome: StepOutcome | undefined;
}

/** `firstEvent` is the number of events before the step. */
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
      isOf(event, 'shell.command-ended') && isOwn(event.data.session) ? [event.data.exitCode] : [],
    )
    .at(-1);
  return { state: fingerprintOf(hostStates(world)), exitCode };
}

function completes(player: DemoPlayer): boolean {
  try {
    return player.completeStep() === undefined;
  } catch {
    // A deck file may name a host or disk that its cluster does not have.
    return false;
  }
}

/** `simulation` is a fresh run of the demo's Start. */
export function* checkRecording(
  simulation: Simulation<ShellWorld>,
  steps: readonly RecordedStep[],
): Task<ChangedStep[]> {
  const player = new DemoPlayer(playableSteps(steps), simulationStage(simulation));
  const changed: ChangedStep[] = [];
  for (const [index, step] of steps.entries()) {
    yield index / steps.length;
    const firstEvent = simulation.world.events.length;
    if (!completes(player)) return [...changed, { index, outcome: undefined }];
    const outcome = stepOutcome(simulation.world, step, firstEvent);
    if (outcome.state !== step.state || outcome.exitCode !== step.exitCode) changed.push({ index, outcome });
  }
  return changed;
}
