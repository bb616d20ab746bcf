import { type Move, VDEV_TYPES } from '#course/models/expand-pool/move.ts';
import { vdevName } from '#simulator/zfs/planner/format.ts';
import { onePerSize, type PlanState } from '#simulator/zfs/planner/state.ts';

/**
 * Lists the moves that a player can enter in the pool expansion game, including those that zpool refuses. Of equally
 * sized disks in a vdev, only one is used as a target.
 */
export function possibleMoves({ vdevs, free }: PlanState): Move[] {
  const targets = new Set(
    vdevs.flatMap((vdev) => [vdevName(vdev), ...onePerSize(vdev.disks).map(({ name }) => name)]),
  );
  const subsets = Array.from({ length: 2 ** free.length - 1 }, (_, mask) =>
    free.filter((_, bit) => (mask + 1) & (1 << bit)).map(({ name }) => name),
  );
  const additions = subsets.flatMap((disks) =>
    VDEV_TYPES.flatMap((type) =>
      [false, true].map((isForced): Move => ({ verb: 'add', type, disks, isForced })),
    ),
  );
  const changes = [...targets].flatMap((target): Move[] => [
    { verb: 'detach', target },
    { verb: 'remove', target },
    ...onePerSize(free).flatMap(({ name: disk }): Move[] => [
      { verb: 'attach', target, disk },
      { verb: 'replace', target, disk },
    ]),
  ]);
  return [...changes, ...additions];
}
