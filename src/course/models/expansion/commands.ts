/** The planner's steps for moves that were made by hand, on a pool with default settings, so with `autoexpand=off`. */
import { enableExpansion, vdevName } from '../../../simulator/zfs/planner/format.ts';
import { vdevBytes } from '../../../simulator/zfs/planner/space.ts';
import { purposeOf } from '../pool-design/purpose.ts';
import type { Attempt } from './game.ts';
import { POOL } from './levels.ts';
import { formatMove, type Move } from './move.ts';
import type { Step } from './plan-script.ts';
import { vdevOfDisk } from './pool.ts';

export const stepOf = (move: Move): Step => ({ kind: move.verb, purpose: 'data', command: formatMove(move) });

/** The steps that complete a `replace` or `detach`: they keep a spare in its place, and claim new space. */
function followUpsOf({ before, move, result }: Attempt): Step[] {
  if (!result.ok || (move.verb !== 'replace' && move.verb !== 'detach')) return [];
  const old = vdevOfDisk(before, move.target);
  const changed = result.pool.vdevs.find((vdev) => !before.vdevs.includes(vdev));
  const incoming = 'disk' in move ? move.disk : undefined;
  const steps =
    incoming && vdevOfDisk(before, incoming) ? [stepOf({ verb: 'detach', target: move.target })] : [];
  if (!old || !changed || vdevBytes(changed) <= vdevBytes(old)) return steps;
  const command = `zpool online -e ${POOL} ${incoming ?? changed.disks[0]?.name}`;
  return [...steps, { kind: 'grow', purpose: 'data', command }];
}

export function stepsOf(attempt: Attempt): Step[] {
  const { before, move, result } = attempt;
  const target = before.vdevs.find((vdev) => 'target' in move && vdevName(vdev) === move.target);
  const step = { ...stepOf(move), purpose: purposeOf(target ?? {}) };
  if (result.ok && result.effect === 'expand')
    return [{ ...step, kind: 'enable', command: enableExpansion(POOL) }, step];
  return [step, ...followUpsOf(attempt)];
}
