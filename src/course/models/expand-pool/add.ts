/** Implements `zpool add` for the pool tool, with the checks in the same order as the real command. */

import { addErrorText } from '#shell/programs/zpool/pool-refusal-text.ts';
import { overridableText, poolMismatchText, specErrorText } from '#shell/programs/zpool/spec-text.ts';
import type { PlanVdev } from '#simulator/zfs/planner/task.ts';
import { sizeRefusal } from '#simulator/zfs/vdev/parse-vdev-spec.ts';
import { replicationRefusals } from '#simulator/zfs/vdev/replication-level.ts';
import { isAuxiliary, isData, isEssential, purposeProperty } from '../pool-setup/purpose.ts';
import { ASHIFT, POOL } from './levels.ts';
import { type AddMove, layoutOfMove } from './move.ts';
import { emptyVdev, type Pool } from './pool.ts';
import { type MoveResult, refused } from './result.ts';

function mismatches(vdevs: readonly PlanVdev[]) {
  return replicationRefusals(
    vdevs.map(({ layout, disks }) => ({ layout, sizes: disks.map(({ sizeBytes }) => sizeBytes) })),
  );
}

function checkRedundancy(current: readonly PlanVdev[], added: readonly PlanVdev[]): MoveResult | undefined {
  const own = mismatches(added);
  if (own.length > 0) return refused('mixed-sizes', overridableText(own));
  const [last, first] = [current.at(-1), added[0]];
  // zpool does not warn again once a pool is inconsistent.
  if (!last || !first || mismatches(current).length > 0) return undefined;
  const [mismatch] = mismatches([last, first]);
  const reason = mismatch && poolMismatchText(mismatch, last.layout.type, first.layout.type);
  return reason ? refused('redundancy', `${overridableText([])}\n${reason}`) : undefined;
}

export function applyAdd(pool: Pool, move: AddMove): MoveResult | undefined {
  const chosen = move.disks.flatMap((name) => pool.free.filter((disk) => disk.name === name));
  if (new Set(chosen).size !== move.disks.length) return undefined;
  const layout = layoutOfMove(move);
  const tooFew = sizeRefusal(layout, chosen.length);
  if (tooFew) return refused('too-few', specErrorText(tooFew));
  const groups = layout.type === 'disk' ? chosen.map((disk) => [disk]) : [chosen];
  const ashift = pool.vdevs[0]?.ashift ?? ASHIFT;
  const added = groups.map((disks, index) =>
    emptyVdev({ id: pool.nextId + index, ...purposeProperty(move), layout, ashift, disks }),
  );
  const warning = move.isForced
    ? undefined
    : checkRedundancy(pool.vdevs.filter(isEssential), added.filter(isEssential));
  if (warning) return warning;
  if (pool.hasRemoved && 'parity' in layout) {
    const reason = addErrorText({ rule: 'add.parity-after-removal' });
    return refused('raidz-after-removal', `cannot add to '${POOL}': ${reason}`);
  }
  const vdevs = [...pool.vdevs, ...added];
  const free = pool.free.filter((disk) => !chosen.includes(disk));
  return {
    ok: true,
    pool: { ...pool, vdevs, free, nextId: pool.nextId + (isAuxiliary(move) ? 0 : added.length) },
    effect: !isData(move) ? 'add-support' : layout.type === 'disk' ? 'add-single' : 'add',
  };
}
