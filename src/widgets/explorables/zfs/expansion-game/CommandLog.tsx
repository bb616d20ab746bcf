/** The commands that have run, followed by the last one if zpool refused it. */

import type { Position } from '../../../../course/models/expansion/game.ts';
import { formatMove } from '../../../../course/models/expansion/move.ts';
import { ProgramOutput } from '../../../ui/drawings/Verdict.tsx';

export function CommandLog({ accepted, last }: Pick<Position, 'accepted' | 'last'>) {
  if (!last) return null;
  const lines = accepted.map((move) => `# ${formatMove(move)}`);
  if (!last.result.ok) lines.push(`# ${formatMove(last.move)}`, last.result.message);
  return <ProgramOutput lines={lines} />;
}
