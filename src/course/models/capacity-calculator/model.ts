/** Computes the results that the capacity calculator shows for a design. */
import { type Move, nextMoves, type VdevShape } from '#simulator/zfs/next-moves.ts';
import {
  type Survival,
  type SurvivalChance,
  survivalChances,
  survivalOf,
  toleratedFailures,
} from '#simulator/zfs/vdev/survival.ts';
import { type Design, topLevelsOf } from '../pool-setup/design.ts';
import { type Problems, problemsOf } from '../pool-setup/problems.ts';
import { isData, isEssential } from '../pool-setup/purpose.ts';
import { type Capacity, capacityOf } from './capacity.ts';
import { poolSpeed, type Speed } from './speed.ts';

/** A possible next change to a vdev, listed once for all vdevs of the same shape. */
export interface ShownMove extends Move {
  /** Index of the first such vdev in the design. */
  readonly group: number;
}

export type CapacityView =
  | { readonly kind: 'empty'; readonly problems: Problems }
  | { readonly kind: 'impossible'; readonly problems: Problems }
  | CapacityResult;

export interface CapacityResult {
  readonly kind: 'result';
  readonly problems: Problems;
  readonly capacity: Capacity;
  readonly survival: Survival;
  readonly speed: Speed;
  readonly chances: readonly SurvivalChance[];
  readonly moves: readonly ShownMove[];
}

export function capacityViewOf(design: Design): CapacityView {
  const problems = problemsOf(design);
  if (!design.vdevs.some(isData)) return { kind: 'empty', problems };
  if (problems.impossible.length > 0) return { kind: 'impossible', problems };
  const tolerances = topLevelsOf(design)
    .filter(isEssential)
    .map(({ layout, disks }) => ({
      disks: disks.length,
      tolerated: toleratedFailures(layout, disks.length),
    }));
  return {
    kind: 'result',
    problems,
    capacity: capacityOf(design),
    survival: survivalOf(tolerances),
    speed: poolSpeed(design),
    chances: survivalChances(tolerances),
    moves: shownMoves(design),
  };
}

/** Lists the possible changes to the data vdevs, without repeating them for identical vdevs. */
function shownMoves(design: Design): readonly ShownMove[] {
  const shapes = topLevelsOf(design)
    .filter(isData)
    .map(({ layout, disks }): VdevShape => ({ layout, disks: disks.length, ashift: design.ashift }));
  const names = shapes.map(({ layout, disks }) => JSON.stringify([layout, disks]));
  const groups = design.vdevs.flatMap(({ layout, disks }, group) =>
    layout.type === 'disk' ? disks.map(() => group) : [group],
  );
  return nextMoves(shapes, design.version)
    .filter(({ vdev }) => names.indexOf(names[vdev] ?? '') === vdev)
    .map((move) => ({ ...move, group: groups[move.vdev] ?? 0 }));
}
