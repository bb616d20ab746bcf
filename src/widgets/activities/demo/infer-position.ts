/** Finds the demo's position for a link that holds only a run. */
import type { Script, ScriptStep } from '../../../course/demo/screenplay.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import type { Input } from '../../../simulator/kernel/types.ts';
import type { Position } from './position-link.ts';

/** Program, subcommand and target. Options and filters differ between versions of the script. */
const commandOf = (line = '') => line.split(' ', 3).join(' ');

function startsStep(input: Input, { faults, commands }: ScriptStep): boolean {
  if (input.kind === 'hardware.fault') return JSON.stringify(input.fault) === JSON.stringify(faults?.[0]);
  return input.kind === 'shell.line' && commandOf(input.text) === commandOf(commands[0]?.line);
}

/**
 * The last milestone that the inputs have started, in the script's order, but not before step `from`. The checks
 * alone cannot tell, because the power cut undoes the results of earlier steps.
 */
export function inferPosition(
  { steps }: Script,
  inputs: readonly Input[],
  world: Readonly<ShellWorld> | undefined,
  from: number,
): Position {
  const pending = steps.filter(
    ({ isMilestone, faults, commands }) => isMilestone && (faults?.[0] ?? commands[0]),
  );
  let started: ScriptStep | undefined;
  for (const input of inputs) {
    if (pending[0] && startsStep(input, pending[0])) started = pending.shift();
  }
  const index = started ? steps.indexOf(started) : -1;
  const isDone = index >= from && world && started?.checks.every(({ isMet }) => isMet(world));
  return {
    stepIndex: isDone ? index + 1 : Math.max(from, index),
    phase: isDone ? 'done' : 'ready',
    isTakenOver: true,
    marks: [],
  };
}
