import type { Gap } from '../../../../course/clicks/looks.ts';
import { clickPath, type Move } from '../../../../course/clicks/path.ts';
import type { ShellReason } from '../../../../course/clicks/shell-reasons.ts';
import type { Step } from '../../../../course/exercise/exercise.ts';
import type { ShellWorld } from '../../../../shell/types.ts';

const REASONS: Partial<Readonly<Record<Gap, ShellReason>>> = {
  votes: 'votes',
  qdevice: 'votes',
  files: 'files',
};

/** A question is about the output of the solution's last command. If its page shows only a part of that, the path ends in the Shell. */
export function stepPath({ solution, questions }: Step, world: ShellWorld): readonly Move[] {
  const moves = clickPath(solution, world);
  const last = moves.at(-1);
  if (questions.length === 0 || last?.kind !== 'click') return moves;
  const reason = last.lacks && REASONS[last.lacks];
  return reason ? [...moves.slice(0, -1), { kind: 'shell', command: last.command, reason }] : moves;
}
