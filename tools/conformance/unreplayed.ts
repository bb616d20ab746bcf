/** Results for scenarios that the simulator cannot replay yet. Every step counts as failed rather than skipped. */
import type { TableRecording } from './recording.ts';
import type { ScenarioResult, StepResult } from './result.ts';

const NOT_REPLAYED = '(no subsystem of the simulator handles this)';

function failed(step: number, command: string, expected: string): StepResult {
  return { step, command, expected, actual: NOT_REPLAYED, isEqual: false };
}

/** Formats a command's stdout, stderr and exit status as one string. */
export function formatCommandOutput({
  stdout,
  stderr,
  exit,
}: {
  stdout: string;
  stderr: string;
  exit: number;
}): string {
  return `${stdout}${stderr === '' ? '' : `[stderr]\n${stderr}`}[exit ${exit}]`;
}

/**
 * Reports each row of a table as a failed step, with its layout as the command and its figures as the expected
 * output.
 */
export function unreplayedTable({ name, header, rows }: TableRecording): ScenarioResult {
  const steps = rows.map((row, index) => {
    const cells = header.map((column, at) => `${column}=${row[at] ?? ''}`);
    return failed(index + 1, row[header.indexOf('create_spec')] ?? '', cells.join('\n'));
  });
  return { scenario: name, steps };
}
