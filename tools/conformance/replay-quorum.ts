/**
 * Replays a quorum recording (a session captured on a real corosync cluster) in the simulator and compares the
 * results. Its steps are grouped into numbered events, such as a cut link and the observations after it. `lab` is the
 * simulated cluster.
 */
import { type Comparison, QuorumComparator } from './compare-quorum.ts';
import { compareTimes } from './compare-times.ts';
import { type EventTimes, hasNoChanges, recordedTimes, timesSince } from './event-times.ts';
import { FOREGROUND_DAEMON, isExcludedCommand } from './exclusions.ts';
import { parseStatus } from './parse-status.ts';
import { executeStep } from './quorum-lab.ts';
import type { ObservedNode, QuorumRecording, QuorumStep } from './recording.ts';
import type { ScenarioResult } from './result.ts';
import { createShellLab, type ReplayOutput, type ShellLab } from './shell-lab.ts';
import { type EventKind, membershipRangeOf, tokenSettings } from './timing.ts';

const SEED = 1;

/**
 * The simulator's result for one step: a command's output (`typed`), each node's quorum status (`observed`) or event
 * times. Empty if the step has nothing to compare.
 */
export interface ReplayedStep {
  readonly typed?: ReplayOutput;
  /** Identifies the pmxcfs process by host and start time. */
  readonly process?: string;
  readonly observed?: Record<string, ObservedNode>;
  readonly times?: EventTimes;
}

function observe(lab: ShellLab, recording: QuorumRecording): Record<string, ObservedNode> {
  const running = recording.nodes.filter(
    (node) => lab.world.quorum.corosync[node]?.isReady && lab.removed?.includes(node) !== true,
  );
  return Object.fromEntries(
    running.map((node) => {
      const { stdout, exit } = lab.type(node, 'corosync-quorumtool -s');
      return [node, parseStatus(stdout, exit)];
    }),
  );
}

function replayStep(
  lab: ShellLab,
  recording: QuorumRecording,
  step: QuorumStep,
  eventStartMs: number,
): ReplayedStep {
  const withoutCommand = { ...step, cmd: undefined };
  executeStep(lab, step.cmd === undefined ? step : withoutCommand);
  if (step.action === 'note' || step.action === 'config') lab.applyNote(step.node, step.detail ?? '');
  if (step.cmd !== undefined && !isExcludedCommand(step.cmd)) {
    const startedAtMs = lab.world.pmxcfs.hosts[step.node]?.process?.startedAtMs ?? 0;
    return { typed: lab.type(step.node, step.cmd), process: `${step.node}@${startedAtMs}` };
  }
  if (step.action === 'observed') return { observed: observe(lab, recording) };
  return step.action === 'log' ? { times: timesSince(lab, step.node, eventStartMs) } : {};
}

/** Turns an exception into a failed step, so that the remaining steps still run. */
function tryReplayStep(
  lab: ShellLab,
  recording: QuorumRecording,
  step: QuorumStep,
  eventStartMs: number,
): ReplayedStep {
  try {
    return replayStep(lab, recording, step, eventStartMs);
  } catch (error) {
    const stderr = `The replay failed: ${error instanceof Error ? error.message : String(error)}\n`;
    if (step.cmd !== undefined) return { typed: { stdout: '', stderr, exit: -1 }, process: step.node };
    return step.action === 'observed' ? { observed: {} } : {};
  }
}

/** Runs a recording through the simulator and returns one entry per step. */
export function replayQuorum(recording: QuorumRecording): ReplayedStep[] {
  const lab = createShellLab(recording, SEED);
  const starts = new Map<number, number>();
  return recording.steps.map((step) => {
    const startMs = starts.get(step.event) ?? Math.round(step.t * 1000);
    starts.set(step.event, startMs);
    return tryReplayStep(lab, recording, step, startMs);
  });
}

const NO_EVENT: EventKind = {
  actions: [],
  hasDevice: false,
  isLastMan: false,
  losesQnetd: false,
  setsExpected: false,
};

function eventKinds(recording: QuorumRecording): Map<number, EventKind> {
  const hasDevice = recording.nodes.includes('qnetd');
  const isLastMan = /^\s*algorithm: lms$/m.test(recording.config['corosync.conf']);
  const kinds = new Map<number, EventKind>();
  for (const { event, action, cmd = '', groups = [] } of recording.steps) {
    const known = kinds.get(event) ?? { ...NO_EVENT, hasDevice, isLastMan };
    const isCutOffFromQnetd = hasDevice && groups.some((group) => !group.includes('qnetd'));
    kinds.set(event, {
      hasDevice,
      isLastMan,
      actions: action === undefined ? known.actions : [...known.actions, action],
      losesQnetd: known.losesQnetd || isCutOffFromQnetd || (hasDevice && action === 'cut-link'),
      setsExpected: known.setsExpected || /^corosync-quorumtool -e/.test(cmd),
    });
  }
  return kinds;
}

/** Compares a recording with the result of `replayQuorum`. */
export function compareQuorum(
  recording: QuorumRecording,
  replayedSteps: readonly ReplayedStep[],
): ScenarioResult {
  const comparator = new QuorumComparator();
  const kinds = eventKinds(recording);
  const token = tokenSettings(recording);
  const foregroundEvents = new Set(
    recording.steps.filter((step) => FOREGROUND_DAEMON.test(step.cmd ?? '')).map((step) => step.event),
  );
  const steps = recording.steps.flatMap((step, index) => {
    const { typed: commandOutput, process = '', observed, times } = replayedSteps[index] ?? {};
    const kind = kinds.get(step.event) ?? NO_EVENT;
    const command = step.cmd ?? `${step.action} ${step.node}`;
    const asStepResults = (comparison: Comparison) => [{ step: index + 1, command, ...comparison }];
    if (commandOutput !== undefined)
      return asStepResults(
        comparator.output(command, process, step, commandOutput, membershipRangeOf(kind, token)),
      );
    if (observed !== undefined) return asStepResults(comparator.observed(step.observed ?? {}, observed));
    const recorded = recordedTimes(step);
    if (times === undefined || foregroundEvents.has(step.event)) return [];
    const hasNothingToCompare = hasNoChanges(recorded) && hasNoChanges(times);
    return hasNothingToCompare ? [] : asStepResults(compareTimes(recorded, times, kind, token));
  });
  return { scenario: recording.name, steps };
}
