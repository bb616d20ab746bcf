/** Compares a recorded ZFS step with the simulator's result: the exit status, and both streams line by line. */
import { withScrubAsRecorded } from '../normalise-zfs.ts';
import type { ZfsStep } from '../recording.ts';
import type { OutputResult, StepResult } from '../result.ts';
import type { ReplayOutput } from '../shell-lab.ts';
import { formatCommandOutput } from '../unreplayed.ts';
import { type ComparedLine, compareOutput } from './compare-output.ts';
import type { GuidPairs } from './guid-pairs.ts';
import { AS_JSON, jsonLines } from './json-lines.ts';

/** Equal lines shown before and after one that differs. */
const CONTEXT_LINES = 2;

/** State from earlier steps that affects the comparison. */
export interface ComparisonContext {
  readonly guids: GuidPairs;
  /**
   * True unless an earlier step has suspended scrubs and resilvers or slowed a disk. At full speed, a short scrub may
   * or may not have finished when `zpool status` runs, so both states are accepted.
   */
  readonly isScanFree: boolean;
}

function compareStdout(
  step: ZfsStep,
  simulatedStdout: string,
  { guids, isScanFree: scansRunAtFullSpeed }: ComparisonContext,
): ComparedLine[] {
  const acceptsEitherScrubState = scansRunAtFullSpeed && /^zpool status\b/.test(step.cmd);
  const simulated = acceptsEitherScrubState
    ? withScrubAsRecorded(step.stdout, simulatedStdout)
    : simulatedStdout;
  const [recordedJson, simulatedJson] = [jsonLines(step.stdout), jsonLines(simulated)];
  const isJson = recordedJson !== undefined && simulatedJson !== undefined;
  return isJson
    ? compareOutput(`${step.cmd}${AS_JSON}`, recordedJson, simulatedJson, guids)
    : compareOutput(step.cmd, step.stdout, simulated, guids);
}

function excerpt(lines: readonly ComparedLine[]): string[] {
  const isNear = (at: number) =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(({ mark }) => mark !== '=');
  return lines.flatMap(({ mark, text }, at) => (isNear(at) ? [`${mark === '=' ? ' ' : mark}|${text}`] : []));
}

/** Counts the equal lines and the lines of the longer output, so that a changed line counts once. */
function countLines(lines: readonly ComparedLine[]): { equal: number; all: number } {
  const marked = (wanted: ComparedLine['mark']) => lines.filter(({ mark }) => mark === wanted).length;
  const equal = marked('=');
  return { equal, all: equal + Math.max(marked('-'), marked('+')) };
}

function outputResult(step: ZfsStep, simulated: ReplayOutput, context: ComparisonContext): OutputResult {
  const { guids } = context;
  const stdout = compareStdout(step, simulated.stdout, context);
  const stderr = compareOutput(step.cmd, step.stderr, simulated.stderr, guids);
  const isExitEqual = step.exit === simulated.exit;
  const [out, err] = [countLines(stdout), countLines(stderr)];
  const exit = isExitEqual ? [] : [`-|[exit ${step.exit}]`, `+|[exit ${simulated.exit}]`];
  const messages = err.equal === err.all ? [] : ['[stderr]', ...excerpt(stderr)];
  return {
    equalLines: out.equal + err.equal + (isExitEqual ? 1 : 0),
    lines: out.all + err.all + 1,
    isMessageEqual: isExitEqual && err.equal === err.all,
    difference: [...excerpt(stdout), ...messages, ...exit].join('\n'),
  };
}

export function compareStep(
  number: number,
  step: ZfsStep,
  simulated: ReplayOutput,
  context: ComparisonContext,
): StepResult {
  const output = outputResult(step, simulated, context);
  return {
    step: number,
    command: step.cmd,
    expected: formatCommandOutput(step),
    actual: formatCommandOutput(simulated),
    isEqual: output.equalLines === output.lines,
    output,
  };
}
