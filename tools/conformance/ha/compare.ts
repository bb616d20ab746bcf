/** Compares the simulated log of an HA test case with the recorded one. */
import type { HaRecording } from '../recording.ts';
import type { ScenarioResult } from '../result.ts';
import { runCase } from './run.ts';

/** The number of context lines around the first difference. */
const CONTEXT = 3;

function firstDifference(expected: readonly string[], actual: readonly string[]): number {
  const longest = Math.max(expected.length, actual.length);
  for (let at = 0; at < longest; at++) if (expected[at] !== actual[at]) return at;
  return longest;
}

function excerpt(expected: readonly string[], actual: readonly string[], at: number): string {
  const markLines = (lines: readonly string[], mark: string) =>
    lines.slice(at, at + CONTEXT).map((line) => `${mark}${line}`);
  const before = expected.slice(Math.max(0, at - CONTEXT), at).map((line) => ` ${line}`);
  return [...before, ...markLines(expected, '-'), ...markLines(actual, '+')].join('\n');
}

function tryRunCase(recording: HaRecording): readonly string[] {
  try {
    return runCase(recording.files);
  } catch (error) {
    return [`the case could not be played: ${error instanceof Error ? error.message : String(error)}`];
  }
}

/** Runs a case and compares its log line by line. It passes only if the logs are identical. */
export function compareHa(recording: HaRecording): ScenarioResult {
  const actual = tryRunCase(recording);
  const at = firstDifference(recording.log, actual);
  const isEqual = at === Math.max(recording.log.length, actual.length);
  return {
    scenario: recording.name,
    group: recording.tags.some((tag) => tag.startsWith('crs-')) ? 'with scheduler' : 'without scheduler',
    steps: [
      {
        step: 1,
        command: 'run',
        expected: `${recording.log.join('\n')}\n`,
        actual: `${actual.join('\n')}\n`,
        isEqual,
        output: {
          equalLines: at,
          lines: Math.max(recording.log.length, actual.length),
          isMessageEqual: isEqual,
          difference: excerpt(recording.log, actual, at),
        },
      },
    ],
  };
}
