/** Traverses and updates a pool's vdev tree, and derives a vdev's layout and geometry. */

import type { Pool } from '../types.ts';
import type { Geometry, Layout } from './layout.ts';
import type { AllocationClass, FormerTopLevel, GroupVdev, LeafVdev, TopLevel, Vdev } from './types.ts';

export function isTopLevel(slot: TopLevel | FormerTopLevel): slot is TopLevel {
  return 'vdev' in slot;
}

/** The top-level vdevs that have not been removed, ordered by id and optionally filtered by class. */
export function liveTopLevels(
  pool: Pick<Pool, 'topLevels'>,
  ...classes: AllocationClass[]
): readonly TopLevel[] {
  return pool.topLevels.filter(
    (slot): slot is TopLevel =>
      isTopLevel(slot) && (classes.length === 0 || classes.includes(slot.allocationClass)),
  );
}

export function findTopLevel(pool: Pool, id: number): TopLevel | undefined {
  return liveTopLevels(pool).find((top) => top.id === id);
}

/** The leaves below a vdev, in the order of the tree. */
export function leavesOf(vdev: Vdev): readonly LeafVdev[] {
  return vdev.type === 'leaf' ? [vdev] : vdev.children.flatMap(leavesOf);
}

/** Every leaf that holds blocks; no spares (unless in use) and no cache devices. */
export function poolLeaves(pool: Pick<Pool, 'topLevels'>): readonly LeafVdev[] {
  return liveTopLevels(pool).flatMap(({ vdev }) => leavesOf(vdev));
}

/** Applies `change` to every leaf. Returns the same object if nothing changed. */
export function mapLeaves<T extends Vdev>(vdev: T, change: (leaf: LeafVdev) => LeafVdev): T;
export function mapLeaves(vdev: Vdev, change: (leaf: LeafVdev) => LeafVdev): Vdev {
  if (vdev.type === 'leaf') return change(vdev);
  const children = vdev.children.map((child) => mapLeaves(child, change));
  return children.some((child, index) => child !== vdev.children[index])
    ? withChildren(vdev, children)
    : vdev;
}

export function withChildren(group: GroupVdev, children: readonly Vdev[]): GroupVdev {
  return { ...group, children };
}

/** Changes every leaf of the pool that holds blocks. */
export function changeLeaves(pool: Pool, change: (leaf: LeafVdev) => LeafVdev): void {
  pool.topLevels = pool.topLevels.map((slot) => {
    if (!isTopLevel(slot)) return slot;
    const vdev = mapLeaves(slot.vdev, change);
    return vdev === slot.vdev ? slot : { ...slot, vdev };
  });
}

/** The vdev's redundancy layout. `replacing` and `spare` groups count as a single disk. */
export function layoutOf(vdev: Vdev): Layout {
  if (vdev.type === 'raidz') return { type: 'raidz', parity: vdev.parity };
  if (vdev.type === 'draid') {
    return { type: 'draid', parity: vdev.parity, data: vdev.data, spares: vdev.spares };
  }
  return { type: vdev.type === 'mirror' ? 'mirror' : 'disk' };
}

function geometry(top: TopLevel, disks: number): Geometry {
  return { layout: layoutOf(top.vdev), disks, sectorBytes: 2 ** top.ashift };
}

/** The geometry at creation, which space accounting uses permanently (`vdev_set_deflate_ratio()`). */
export function createdGeometry(top: TopLevel): Geometry {
  return geometry(top, top.createdDisks);
}

/** The geometry used for blocks born in this transaction group. */
export function geometryAt(top: TopLevel, txg: number): Geometry {
  const width = top.widths.filter(({ fromTxg }) => fromTxg <= txg).at(-1);
  return geometry(top, width?.disks ?? top.createdDisks);
}
