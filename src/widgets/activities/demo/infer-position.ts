/** Infers the current step of the demo for a link that holds only the recorded inputs and no position in the script. */
import type { Step } from '#course/exercise/exercise.ts';
import { formatFault } from '#course/script/directives.ts';
import type { ShellWorld } from '#shell/types.ts';
import type { Input } from '#simulator/kernel/types.ts';
import type { DemoPosition } from './position-link.ts';

/**
 * Returns a command's first three words (program, subcommand and target), because options and filters differ between
 * versions of the script.
 */
const commandOf = (line: string) => line.split(' ', 3).join(' ');

function startsStep(input: Input, { solution: [first] }: Step): boolean {
  if (input.kind === 'hardware.fault')
    return first?.kind === 'fault' && formatFault(input.fault) === formatFault(first.fault);
  return (
    input.kind === 'shell.line' &&
    first?.kind === 'command' &&
    commandOf(input.text) === commandOf(first.text)
  );
}

/**
 * Infers the position from the last milestone (a step that changes the cluster) that the inputs have started, in the
 * script's order, but not before step `from`. Checking the steps' goals is not enough, because the demo's power cut
 * undoes the results of earlier steps.
 */
export function inferPosition(
  steps: readonly Step[],
  inputs: readonly Input[],
  world: Readonly<ShellWorld> | undefined,
  from: number,
): DemoPosition {
  const pending = steps.filter(
    ({ isMilestone, solution }) => isMilestone && solution.some(({ kind }) => kind !== 'until'),
  );
  let started: Step | undefined;
  for (const input of inputs) {
    if (pending[0] && startsStep(input, pending[0])) started = pending.shift();
  }
  const index = started ? steps.indexOf(started) : -1;
  const isDone = index >= from && world && started?.goals.every(({ isMet }) => isMet(world));
  return {
    stepIndex: isDone ? index + 1 : Math.max(from, index),
    phase: isDone ? 'done' : 'ready',
    isTakenOver: true,
    marks: [],
  };
}
