/** Finds out whether moves can be reversed by trying the opposite commands. */
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { purposeProperty } from '../pool-setup/purpose.ts';
import { applyMove, type Conditions } from './apply.ts';
import type { Attempt } from './game.ts';
import type { Move } from './move.ts';
import type { Pool } from './pool.ts';
import type { Rule } from './result.ts';

export type Reversal =
  { readonly ok: true; readonly moves: readonly Move[] } | { readonly ok: false; readonly rule: Rule };

function oppositeOf(before: Pool, move: Move, after: Pool): Move[] {
  if (move.verb === 'add')
    return after.vdevs.slice(before.vdevs.length).map((vdev) => ({ verb: 'remove', target: vdevName(vdev) }));
  if ('disk' in move)
    return after.free.some(({ name }) => name === move.target)
      ? [{ verb: 'replace', target: move.disk, disk: move.target }]
      : [{ verb: 'detach', target: move.disk }];
  const vdev = before.vdevs.find((one) => one.disks.some((disk) => after.free.includes(disk)));
  const disks = vdev?.disks.map(({ name }) => name) ?? [];
  return move.verb === 'detach'
    ? [{ verb: 'attach', target: disks.find((name) => name !== move.target) ?? '', disk: move.target }]
    : [
        {
          verb: 'add',
          ...purposeProperty(vdev ?? {}),
          type: disks.length > 1 ? 'mirror' : 'stripe',
          disks,
          isForced: true,
        },
      ];
}

function reversalOf(before: Pool, move: Move, after: Pool, conditions: Conditions): Reversal {
  // A vdev never shrinks.
  if (move.verb === 'online') return { ok: false, rule: 'too-small' };
  const moves = oppositeOf(before, move, after);
  let pool = after;
  for (const opposite of moves) {
    const result = applyMove(pool, opposite, conditions);
    if (!result) throw new Error(`Cannot apply the opposite of zpool ${move.verb}`);
    if (!result.ok) return result;
    pool = result.pool;
  }
  return { ok: true, moves };
}

/** The way back from these moves, beginning with the last, or the first rule that blocks it. */
export function wayBack(attempts: readonly Attempt[], conditions: Conditions): Reversal {
  const reversals = attempts
    .toReversed()
    .flatMap(({ before, move, result }) =>
      result.ok ? reversalOf(before, move, result.pool, conditions) : [],
    );
  return (
    reversals.find(({ ok }) => !ok) ?? {
      ok: true,
      moves: reversals.flatMap((one) => (one.ok ? one.moves : [])),
    }
  );
}
