/** Replays the steps of a recorded ZFS scenario in the simulator and compares the output. */
import { isUncomparedZfsStep } from '../exclusions.ts';
import { THROTTLE_SCAN_COMMAND, UNTHROTTLE_SCAN_COMMAND } from '../normalise-zfs.ts';
import type { ZfsRecording } from '../recording.ts';
import type { ScenarioResult } from '../result.ts';
import type { ReplayOutput } from '../shell-lab.ts';
import { compareStep } from './compare-step.ts';
import { GuidPairs } from './guid-pairs.ts';
import { createZfsLab, type ZfsLab } from './lab.ts';
import { isSpecialStep, runSpecialStep } from './special-steps.ts';

function executeStep(lab: ZfsLab, command: string): ReplayOutput {
  try {
    return isSpecialStep(command) ? runSpecialStep(lab, command) : lab.type(command);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { stdout: '', stderr: `The replay failed: ${reason}\n`, exit: -1 };
  }
}

/** Runs a scenario through the simulator and returns one output per step. */
export function replayScenario(recording: ZfsRecording): ReplayOutput[] {
  const lab = createZfsLab(recording);
  return recording.steps.map((step) => executeStep(lab, step.cmd));
}

/**
 * Returns, for each step, whether scrubs and resilvers run at full speed after it. Some steps suspend them or slow a
 * disk.
 */
function fullScanSpeedByStep(recording: ZfsRecording): boolean[] {
  let isFullSpeed = true;
  return recording.steps.map(({ cmd }) => {
    if (THROTTLE_SCAN_COMMAND.test(cmd)) isFullSpeed = false;
    if (UNTHROTTLE_SCAN_COMMAND.test(cmd)) isFullSpeed = true;
    return isFullSpeed;
  });
}

/** Compares a scenario with the result of `replayScenario`. */
export function compareScenario(
  recording: ZfsRecording,
  simulatedOutputs: readonly ReplayOutput[],
): ScenarioResult {
  const guids = new GuidPairs();
  const fullSpeedByStep = fullScanSpeedByStep(recording);
  const steps = recording.steps.flatMap((step, index) => {
    const output = simulatedOutputs[index];
    if (output === undefined || isUncomparedZfsStep(step.cmd)) return [];
    return [compareStep(index + 1, step, output, { guids, isScanFree: fullSpeedByStep[index] ?? false })];
  });
  return { scenario: recording.name, group: recording.family, steps };
}
