/** Lines of `zpool list -v` and `zpool iostat -v`: the vdevs of a pool one by one, each class under its own heading. */

import { type RawSpace, topLevelSpace } from '#simulator/zfs/space/space.ts';
import type { Pool } from '#simulator/zfs/types.ts';
import { type PoolTree, stateName, type VdevView } from '#simulator/zfs/views/pool-tree.ts';
import type { Label } from './vdev-label.ts';

/** The data for one row of a vdev listing. */
export interface VdevStats {
  readonly name: string;
  readonly depth: number;
  readonly state: string;
  /** The device size of a leaf that can be opened, otherwise 0. */
  readonly deviceBytes: number;
  /** The raw space usage. Set only for top-level vdevs and cache devices. */
  readonly space?: RawSpace;
}

export interface StatsSection {
  /** The heading. Absent for the data vdevs. */
  readonly title?: string;
  readonly vdevs: readonly VdevStats[];
}

/** The row of one vdev, without its children. */
export function statsOf(pool: Pool, view: VdevView, depth: number, label: Label): VdevStats {
  const { vdev, place, top, health } = view;
  const isOpen = vdev.type === 'leaf' && health.state !== 'unavail';
  return {
    name: label(vdev, place),
    depth,
    state: stateName(health),
    deviceBytes: isOpen ? vdev.deviceBytes : 0,
    ...(top ? { space: topLevelSpace(pool, top) } : {}),
  };
}

function rows(pool: Pool, view: VdevView, depth: number, label: Label): readonly VdevStats[] {
  return [
    statsOf(pool, view, depth, label),
    ...view.children.flatMap((child) => rows(pool, child, depth + 2, label)),
  ];
}

/** Builds the row of a cache device, whose whole size counts as free space. */
function cacheRow(pool: Pool, view: VdevView, label: Label): VdevStats {
  const stats = statsOf(pool, view, 2, label);
  if (stats.deviceBytes === 0) return stats;
  const none = { allocatedBytes: 0, capacity: 0, fragmentation: 0, expandableBytes: 0 };
  return { ...stats, space: { ...none, sizeBytes: stats.deviceBytes, freeBytes: stats.deviceBytes } };
}

/**
 * The data vdevs by id. Removed vdevs that left a mapping appear as `indirect-N`, unless they had an allocation
 * class.
 */
function dataRows(pool: Pool, tree: PoolTree, label: Label): readonly VdevStats[] {
  const gone = tree.former.flatMap(({ former, id, allocationClass }) =>
    former === 'indirect' && allocationClass === undefined
      ? [{ id, rows: [{ name: `indirect-${id}`, depth: 2, state: 'ONLINE', deviceBytes: 0 }] }]
      : [],
  );
  const live = tree.vdevs.normal.map((view) => ({ id: view.place, rows: rows(pool, view, 2, label) }));
  return [...live, ...gone].toSorted((a, b) => a.id - b.id).flatMap((place) => place.rows);
}

/** The non-empty sections in order: data, dedup, special, logs, cache, spares. */
export function statsSections(pool: Pool, tree: PoolTree, label: Label): readonly StatsSection[] {
  const section = (title: string, views: readonly VdevView[]): StatsSection => ({
    title,
    vdevs: views.flatMap((view) => rows(pool, view, 2, label)),
  });
  const spares = tree.spares.map(({ leaf, health, isInUse }) => ({
    name: label(leaf, 0),
    depth: 2,
    state: isInUse ? 'INUSE' : leaf.state === 'online' ? 'AVAIL' : stateName(health),
    deviceBytes: health.state === 'unavail' ? 0 : leaf.deviceBytes,
  }));
  const all: readonly StatsSection[] = [
    { vdevs: dataRows(pool, tree, label) },
    section('dedup', tree.vdevs.dedup),
    section('special', tree.vdevs.special),
    section('logs', tree.vdevs.log),
    { title: 'cache', vdevs: tree.caches.map((view) => cacheRow(pool, view, label)) },
    { title: 'spare', vdevs: spares },
  ];
  return all.filter(({ vdevs }) => vdevs.length > 0);
}
