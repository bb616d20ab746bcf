/** Finds the fewest moves from a pool to any layout that meets the level's goal. */

import { vdevName } from '#simulator/zfs/planner/format.ts';
import { onePerSize, stateKey } from '#simulator/zfs/planner/state.ts';
import type { PlanDisk } from '#simulator/zfs/planner/task.ts';
import type { OpenZfsVersion } from '#simulator/zfs/types.ts';
import { applyMove } from './apply.ts';
import { meetsGoal } from './goal.ts';
import type { Level } from './levels.ts';
import type { Move } from './move.ts';
import type { Pool } from './pool.ts';

/** The non-empty selections of disks, widest first. Disks of one size are interchangeable. */
function selectionsOf(free: readonly PlanDisk[]): string[][] {
  let selections: string[][] = [[]];
  for (const { sizeBytes } of onePerSize(free)) {
    const names = free.filter((disk) => disk.sizeBytes === sizeBytes).map(({ name }) => name);
    selections = selections.flatMap((taken) => [
      taken,
      ...names.map((_, last) => [...taken, ...names.slice(0, last + 1)]),
    ]);
  }
  return selections.slice(1).sort((a, b) => b.length - a.length);
}

/**
 * Lists the moves to try. Safe ones come first, so that a hint prefers them among equally short solutions. No goal needs
 * a special, log, cache or spare device, so none is added.
 */
function candidatesOf({ vdevs, free }: Pool): Move[] {
  const members = vdevs.flatMap(({ disks }) => onePerSize(disks).map(({ name }) => name));
  const names = vdevs.map(vdevName);
  const spares = vdevs.flatMap(({ purpose, disks }) => (purpose === 'spare' ? disks : []));
  const inserting = (verb: 'attach' | 'replace', targets: readonly string[], disks = free) =>
    targets.flatMap((target) => onePerSize(disks).map(({ name }): Move => ({ verb, target, disk: name })));
  const adding = (isForced: boolean) =>
    selectionsOf(free).flatMap((disks) =>
      (['mirror', 'raidz1', 'raidz2', 'raidz3', 'stripe'] as const).map(
        (type): Move => ({ verb: 'add', type, disks, isForced }),
      ),
    );
  return [
    ...inserting('replace', members),
    ...inserting('replace', members, spares),
    ...inserting('attach', [...names, ...members]),
    ...adding(false),
    ...names.map((target): Move => ({ verb: 'remove', target })),
    ...members.map((target): Move => ({ verb: 'detach', target })),
    ...adding(true),
  ];
}

/** Returns a shortest solution by breadth-first search, or undefined if the goal cannot be reached. */
export function solve(level: Level, version: OpenZfsVersion, start: Pool): readonly Move[] | undefined {
  if (meetsGoal(level.goal, start)) return [];
  const conditions = { version, usedBytes: level.usedBytes };
  const reached = new Map([[stateKey(start), { pool: start, moves: [] as readonly Move[] }]]);
  for (const { pool, moves } of reached.values()) {
    for (const move of candidatesOf(pool)) {
      const result = applyMove(pool, move, conditions);
      if (!result?.ok || reached.has(stateKey(result.pool))) continue;
      if (meetsGoal(level.goal, result.pool)) return [...moves, move];
      reached.set(stateKey(result.pool), { pool: result.pool, moves: [...moves, move] });
    }
  }
  return undefined;
}
