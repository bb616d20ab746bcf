import { clickPath, type Move } from '../../../../course/clicks/path.ts';
import type { Step } from '../../../../course/exercise/exercise.ts';
import type { ShellWorld } from '../../../../shell/types.ts';

/** The click path of the step's solution. It leads to the Shell where a page would not answer the step's questions. */
export function stepPath({ solution, inShell = [] }: Step, world: ShellWorld): readonly Move[] {
  return clickPath(solution, world).map((move) =>
    move.kind === 'click' && inShell.includes(move.command.text)
      ? { kind: 'shell', command: move.command, reason: move.lacks === 'votes' ? 'votes' : 'detail' }
      : move,
  );
}
