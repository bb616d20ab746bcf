/**
 * Models allocation in a vdev through the free ranges of its metaslabs. Follows OpenZFS: segment-based weighting,
 * next-fit with a cursor, and best-fit in metaslabs that run low. States are immutable.
 */
import { bestFit, isBestFit, nextFit } from '#simulator/zfs/space/metaslab-search.ts';
import {
  isHeavier,
  type SegmentWeight,
  segmentWeight,
  shouldSwitchMetaslab,
} from '#simulator/zfs/space/metaslab-weight.ts';
import { lengthOf, type Ranges, subtractRanges, uniteRanges } from '#simulator/zfs/space/ranges.ts';

/** The allocation strategy within a metaslab: switching as OpenZFS does, or fixed. */
export type Search = 'zfs' | 'next-fit' | 'best-fit';
export const searches = ['zfs', 'next-fit', 'best-fit'] as const satisfies readonly Search[];

export interface Metaslab {
  readonly free: Ranges;
  readonly freeBytes: number;
  readonly weight: SegmentWeight;
  /** Where the last write ended. */
  readonly cursor: number;
}

/** A range within a metaslab, in bytes from its start. */
export interface Extent {
  readonly metaslab: number;
  readonly from: number;
  readonly to: number;
}

export interface Store {
  readonly metaslabBytes: number;
  readonly metaslabs: readonly Metaslab[];
  /** The active metaslab and its weight when it was activated. Absent before the first write. */
  readonly active?: { readonly metaslab: number; readonly taken: SegmentWeight };
}

function metaslabOf(free: Ranges, cursor: number): Metaslab {
  return { free, freeBytes: lengthOf(free), weight: segmentWeight(free), cursor };
}

/** Creates a store of `count` empty metaslabs. */
export function emptyStore(count: number, metaslabBytes: number): Store {
  const empty = metaslabOf([{ from: 0, to: metaslabBytes }], 0);
  return { metaslabBytes, metaslabs: Array.from({ length: count }, () => empty) };
}

/** Whether the metaslab uses best-fit allocation. False if it is full. */
export function usesBestFit({ free, freeBytes }: Metaslab, metaslabBytes: number, search: Search): boolean {
  if (freeBytes === 0) return false;
  return search === 'zfs' ? isBestFit(free, metaslabBytes) : search === 'best-fit';
}

function heaviest(metaslabs: readonly Metaslab[]): number {
  let best = 0;
  for (let at = 1; at < metaslabs.length; at++) {
    const [one, other] = [metaslabs[at], metaslabs[best]];
    if (one && other && isHeavier(one.weight, other.weight)) best = at;
  }
  return best;
}

/**
 * Chooses the metaslab to write to: the active one until its weight has dropped too far, then the one with the
 * highest weight.
 */
function chooseMetaslab(
  { metaslabs, active }: Store,
  blockBytes: number,
): NonNullable<Store['active']> | undefined {
  const current = active && metaslabs[active.metaslab];
  const isGood = current && current.weight.power >= 0 && !shouldSwitchMetaslab(active.taken, current.weight);
  if (isGood && current.freeBytes >= blockBytes) return active;
  const metaslab = heaviest(metaslabs);
  const taken = metaslabs[metaslab]?.weight;
  return taken && taken.power >= 0 ? { metaslab, taken } : undefined;
}

function findFreeRange(
  { free, cursor }: Metaslab,
  bytes: number,
  isBySize: boolean,
): Ranges[number] | undefined {
  return isBySize ? bestFit(free, bytes) : nextFit(free, bytes, cursor);
}

/** Allocates `blocks` equal blocks in as few ranges as possible. Allocates fewer if the vdev is full. */
export function allocateBlocks(
  store: Store,
  blocks: number,
  blockBytes: number,
  search: Search,
): { readonly store: Store; readonly extents: readonly Extent[] } {
  const extents: Extent[] = [];
  const metaslabs = [...store.metaslabs];
  let active = store.active;
  for (let left = blocks; left > 0;) {
    active = chooseMetaslab({ ...store, metaslabs, ...(active ? { active } : {}) }, blockBytes);
    const metaslab = active && metaslabs[active.metaslab];
    if (!active || !metaslab) break;
    const isBySize = usesBestFit(metaslab, store.metaslabBytes, search);
    const range = findFreeRange(metaslab, blockBytes, isBySize);
    if (!range) break;
    const count = Math.min(left, Math.floor((range.to - range.from) / blockBytes));
    const taken = { from: range.from, to: range.from + count * blockBytes };
    metaslabs[active.metaslab] = metaslabOf(subtractRanges(metaslab.free, [taken]), taken.to);
    extents.push({ metaslab: active.metaslab, ...taken });
    left -= count;
  }
  return { store: { ...store, metaslabs, ...(active ? { active } : {}) }, extents };
}

export function freeExtents(store: Store, extents: readonly Extent[]): Store {
  const metaslabs = [...store.metaslabs];
  for (const { metaslab: at, from, to } of extents) {
    const metaslab = metaslabs[at];
    if (metaslab) metaslabs[at] = metaslabOf(uniteRanges(metaslab.free, [{ from, to }]), metaslab.cursor);
  }
  return { ...store, metaslabs };
}
