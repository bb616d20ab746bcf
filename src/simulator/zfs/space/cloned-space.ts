/** How much space is shared by cloned blocks (the block reference table, `brt_get_*()`). */

import { memoizeWeakly } from '../../kernel/memoize.ts';
import type { BlockRun } from '../blocks/types.ts';
import type { PoolContent } from '../types.ts';
import type { Range } from '../vdev/types.ts';
import { intersectRanges, normaliseRanges, type Ranges, uniteRanges } from './ranges.ts';

export interface ClonedSpace {
  /** Charged size of the shared blocks, each counted once. */
  readonly usedBytes: number;
  /** Additional space that they would take without sharing. */
  readonly savedBytes: number;
}

const NONE: ClonedSpace = { usedBytes: 0, savedBytes: 0 };

/** The range of a run's first copy, with its owner and the charge per allocated byte. */
interface OwnedRange extends Range {
  readonly vdev: number;
  readonly owner: string;
  readonly isClone: boolean;
  readonly chargePerByte: number;
}

function ownedRange(run: BlockRun, owner: string): OwnedRange | undefined {
  const [dva] = run.dvas;
  if (!dva) return undefined;
  return {
    vdev: dva.vdev,
    from: dva.offset,
    to: dva.offset + run.count * dva.allocatedBytes,
    owner,
    isClone: run.shared === 'clone',
    chargePerByte: run.chargedBytes / dva.allocatedBytes,
  };
}

/** The data ranges of all files. An object counts as one owner across the head and its snapshots. */
function ownedRangesOf({ datasets }: PoolContent): OwnedRange[] {
  return Object.values(datasets).flatMap(({ guid, head, snapshots }) =>
    [head, ...snapshots.map(({ tree }) => tree)].flatMap(({ objects }) =>
      Object.values(objects).flatMap(({ id, runs }) =>
        runs.flatMap((run) => ownedRange(run, `${guid}:${id}`) ?? []),
      ),
    ),
  );
}

/** Each owner's part of the shared ranges, once. */
function partsByOwner(ownedRanges: readonly OwnedRange[], shared: Ranges): ReadonlyMap<string, Ranges> {
  const parts = new Map<string, Ranges>();
  for (const one of ownedRanges)
    parts.set(one.owner, uniteRanges(parts.get(one.owner) ?? [], intersectRanges([one], shared)));
  return parts;
}

/** Measures overlapping ranges: `once` counts each shared byte once, `more` counts its additional references. */
function overlaps(parts: Iterable<Ranges>): { readonly once: number; readonly more: number } {
  const edges = [...parts]
    .flat()
    .flatMap(({ from, to }) => [
      { at: from, step: 1 },
      { at: to, step: -1 },
    ])
    .sort((a, b) => a.at - b.at);
  let [depth, last, once, more] = [0, 0, 0, 0];
  for (const { at, step } of edges) {
    if (depth > 1) {
      once += at - last;
      more += (depth - 1) * (at - last);
    }
    depth += step;
    last = at;
  }
  return { once, more };
}

function clonedOn(ownedRanges: readonly OwnedRange[]): ClonedSpace {
  const clones = ownedRanges.filter(({ isClone }) => isClone);
  const charges = new Map<number, OwnedRange[]>();
  for (const clone of clones) {
    charges.set(clone.chargePerByte, [...(charges.get(clone.chargePerByte) ?? []), clone]);
  }
  let space = NONE;
  for (const [perByte, equal] of charges) {
    const { once, more } = overlaps(partsByOwner(ownedRanges, normaliseRanges(equal)).values());
    space = {
      usedBytes: space.usedBytes + Math.round(once * perByte),
      savedBytes: space.savedBytes + Math.round(more * perByte),
    };
  }
  return space;
}

/** Returns the pool's totals, cached per content object. */
export const clonedSpace = memoizeWeakly((content: PoolContent): ClonedSpace => {
  const ownedRanges = ownedRangesOf(content);
  if (!ownedRanges.some(({ isClone }) => isClone)) return NONE;
  const vdevs = [...new Set(ownedRanges.map(({ vdev }) => vdev))];
  return vdevs
    .map((vdev) => clonedOn(ownedRanges.filter((one) => one.vdev === vdev)))
    .reduce((a, b) => ({
      usedBytes: a.usedBytes + b.usedBytes,
      savedBytes: a.savedBytes + b.savedBytes,
    }));
});
