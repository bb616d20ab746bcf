import type { Step } from '../exercise/exercise.ts';
import type { Command } from '../script/script.ts';

/** Everything the player types in a step, in order. */
export function typedCommands({ solution, verify = [] }: Step): readonly Command[] {
  return [...solution, ...verify].filter((line) => line.kind === 'command');
}
