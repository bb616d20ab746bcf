/** Dirty time logs (DTLs): the transaction groups for which a vdev lacks data (`vdev_dtl_reassess()`). */
import { contains, type Ranges } from './space/ranges.ts';
import { isUsable, tolerance } from './vdev/state.ts';
import type { TopLevel, Vdev } from './vdev/types.ts';

const ALL_TXGS: Ranges = [{ from: 0, to: Number.MAX_SAFE_INTEGER }];

/** The values contained in more than `threshold` of the sets. */
function inMoreThan(sets: readonly Ranges[], threshold: number): Ranges {
  const edges = [...new Set(sets.flatMap((set) => set.flatMap(({ from, to }) => [from, to])))].sort(
    (a, b) => a - b,
  );
  return edges.flatMap((from, index) => {
    const to = edges[index + 1];
    const isIn = sets.filter((set) => contains(set, from)).length > threshold;
    return isIn && to !== undefined ? [{ from, to }] : [];
  });
}

/**
 * The transaction groups whose data this vdev cannot supply. The vdev with the GUID `without` is treated as missing.
 */
export function unavailableTxgs(vdev: Vdev, without?: string): Ranges {
  if (vdev.guid === without) return ALL_TXGS;
  if (vdev.type === 'leaf') return isUsable(vdev) ? vdev.missingTxgs : ALL_TXGS;
  return inMoreThan(
    vdev.children.map((child) => unavailableTxgs(child, without)),
    tolerance(vdev),
  );
}

/**
 * Whether data would be lost without the vdev that has this GUID. Always true for a top-level vdev
 * (`vdev_dtl_required()`).
 */
export function isRequired(top: TopLevel, guid: string): boolean {
  return top.vdev.guid === guid || unavailableTxgs(top.vdev, guid).length > 0;
}

/** Whether a writable leaf is missing data (`vdev_resilver_needed()`). */
export function needsResilver(vdev: Vdev): boolean {
  if (vdev.type === 'leaf') return vdev.missingTxgs.length > 0 && isUsable(vdev);
  return vdev.children.some(needsResilver);
}
