/** Adds, replaces and removes vdevs in the vdev tree. */
import type { Pool } from '../types.ts';
import { isTopLevel, withChildren } from './tree.ts';
import type { GroupVdev, TopLevel, Vdev } from './types.ts';

/** Returns the tree with `change` applied to the vdev with this GUID. */
export function editVdev(vdev: Vdev, guid: string, change: (found: Vdev) => Vdev): Vdev {
  if (vdev.guid === guid) return change(vdev);
  if (vdev.type === 'leaf') return vdev;
  const children = vdev.children.map((child) => editVdev(child, guid, change));
  return children.some((child, index) => child !== vdev.children[index])
    ? withChildren(vdev, children)
    : vdev;
}

export function addChild(group: GroupVdev, child: Vdev): GroupVdev {
  return withChildren(group, [...group.children, child]);
}

/**
 * Replaces a group that has a single member with that member (`vdev_remove_parent()`). RAID-Z and dRAID groups are
 * kept.
 */
function collapseGroup(group: GroupVdev): Vdev {
  const [only, ...others] = group.children;
  return only && others.length === 0 && !('parity' in group) ? only : group;
}

/** Returns the tree without the vdev with this GUID; undefined if nothing is left. */
export function withoutVdev(vdev: Vdev, guid: string): Vdev | undefined {
  if (vdev.guid === guid) return undefined;
  if (vdev.type === 'leaf') return vdev;
  const children = vdev.children.flatMap((child) => withoutVdev(child, guid) ?? []);
  if (children.length === 0) return undefined;
  const isSame = children.every((child, index) => child === vdev.children[index]);
  return isSame && children.length === vdev.children.length
    ? vdev
    : collapseGroup(withChildren(vdev, children));
}

/** Changes one top-level vdev of the pool. */
export function changeTopLevel(
  pool: Pick<Pool, 'topLevels'>,
  id: number,
  change: (top: TopLevel) => TopLevel,
): void {
  pool.topLevels = pool.topLevels.map((slot) => (isTopLevel(slot) && slot.id === id ? change(slot) : slot));
}
