import type { Exercise, Step, World } from '#course/exercise/exercise.ts';
import { isOff } from '#course/exercise/facts/cluster.ts';
import { commandsOf } from '#course/script/script.ts';
import type { TerminalController } from '../../workbench/terminal/terminal-controller.ts';

/**
 * Opens the terminal of the step's first command if the lab is guided or the active terminal's host is off. Otherwise
 * choosing the host is part of the task.
 */
export function chooseTerminal(
  terminals: TerminalController,
  lab: Exercise,
  step: Step | undefined,
  world: World | undefined,
): void {
  const host = commandsOf(step?.solution ?? [])[0]?.host;
  if (world && host && (lab.guided || isOff(world, terminals.active.peek()))) terminals.choose(host);
}
