/** Turns a lab step's solution into the moves that perform its task, by clicking or by typing. */
import type { ShellWorld } from '#shell/types.ts';
import { isChange } from '../web-interface/open-moves.ts';
import { type ClickPathMove, clickPath } from '../web-interface/path.ts';
import type { Step } from './exercise.ts';

type ClickMove = ClickPathMove & { readonly kind: 'click' };

/**
 * Whether a click only opens a page on which the solution checks its result or passes the time. Such a page performs
 * no part of the task, unless a question asks about it. `later` are the moves after it.
 */
function isOnlyCheck(move: ClickMove, later: readonly ClickPathMove[], { goals, questions }: Step): boolean {
  if (isChange(move) || goals.length === 0) return false;
  if (move.until && later.some(({ kind }) => kind !== 'line')) return true;
  return questions.length === 0 && (move.lacks !== undefined || !later.some(isChange));
}

/**
 * Returns the click path of a step's solution. It uses the shell where a page of the web interface would not answer
 * the step's questions.
 */
export function stepPath(step: Step, world: ShellWorld): readonly ClickPathMove[] {
  const moves = clickPath(step.solution, world).map(
    (move): ClickPathMove =>
      move.kind === 'click' && step.inShell?.includes(move.command.text)
        ? { kind: 'shell', command: move.command, reason: move.lacks === 'votes' ? 'votes' : 'detail' }
        : move,
  );
  return moves.flatMap((move, at): ClickPathMove[] => {
    if (move.kind !== 'click' || !isOnlyCheck(move, moves.slice(at + 1), step)) return [move];
    return move.until ? [{ kind: 'line', line: { kind: 'until', conditions: [move.until] } }] : [];
  });
}

/** The step's solution as it is written, for Type mode. */
export function typedPath({ solution }: Step): readonly ClickPathMove[] {
  return solution.map((line) =>
    line.kind === 'command' ? { kind: 'shell', command: line, reason: 'detail' } : { kind: 'line', line },
  );
}
