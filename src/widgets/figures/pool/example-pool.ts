/** The pool of the running example, in the model of the pool tool. */
import { applyMove } from '#course/models/expand-pool/apply.ts';
import { createPool } from '#course/models/expand-pool/contents.ts';
import { ASHIFT } from '#course/models/expand-pool/levels.ts';
import { formatMove, type Move } from '#course/models/expand-pool/move.ts';
import type { Pool } from '#course/models/expand-pool/pool.ts';
import type { MoveResult } from '#course/models/expand-pool/result.ts';
import { blockName, dataSectorsOf } from '#course/models/pool-setup/blocks.ts';
import type { PlanDisk } from '#simulator/zfs/planner/task.ts';
import type { Layout } from '#simulator/zfs/vdev/layout.ts';

export const TB = 1e12;
const USED_BYTES = 1e12;
export const MIRROR: Layout = { type: 'mirror' };

export const disksOf = (names: readonly string[], terabytes = 2): PlanDisk[] =>
  names.map((name) => ({ name, sizeBytes: terabytes * TB }));

/** Creates a pool of 2 TB disks with two blocks in each vdev. The blocks are written to the vdevs in turn. */
export function poolOf(...groups: readonly (readonly [Layout, ...disks: string[]])[]): Pool {
  const planned = groups.map(([layout, ...names], id) => ({
    id,
    layout,
    ashift: ASHIFT,
    disks: disksOf(names),
  }));
  const pool = createPool(planned, [], USED_BYTES);
  const vdevs = pool.vdevs.map((vdev) => ({
    ...vdev,
    blocks: [0, 1].map((turn) => ({
      name: blockName(turn * groups.length + vdev.id),
      dataSectors: dataSectorsOf(vdev),
    })),
  }));
  return { ...pool, vdevs };
}

export const TANK = poolOf([MIRROR, 'sda', 'sdb'], [MIRROR, 'sdc', 'sdd']);

/** The result of a `zpool` command on an example pool. */
export function tryMove(pool: Pool, move: Move): MoveResult {
  const result = applyMove(pool, move, { version: '2.4', usedBytes: USED_BYTES });
  if (!result) throw new Error(`"${formatMove(move)}" names a disk that the example pool does not have.`);
  return result;
}
