/** Formats vdev names and specifications for `zpool` commands. */
import type { Layout } from '../vdev/layout.ts';
import type { PlanVdev } from './task.ts';

/** The word in front of the disks: `mirror`, `raidz2`, `draid1:4d:1s`; none for single disks. */
export function layoutKeyword(layout: Layout): string {
  switch (layout.type) {
    case 'disk':
      return '';
    case 'mirror':
      return 'mirror';
    case 'raidz':
      return `raidz${layout.parity}`;
    case 'draid':
      return `draid${layout.parity}:${layout.data}d:${layout.spares}s`;
  }
}

/** A vdev's command-line specification, such as `mirror sdc sdd`. */
export function formatVdevSpec(layout: Layout, names: readonly string[]): string {
  return [layoutKeyword(layout), ...names].filter((word) => word !== '').join(' ');
}

/** The vdev's name in `zpool status`; the disk's name for a single disk. */
export function vdevName({ layout, id, disks }: PlanVdev): string {
  if (layout.type === 'disk') return disks[0]?.name ?? '';
  // A dRAID's name also has the number of its disks: `draid1:4d:6c:1s-0`.
  return `${layoutKeyword(layout).replace('d:', `d:${disks.length}c:`)}-${id}`;
}

/** Precedes a RAIDZ expansion. It changes nothing in a pool that already has the feature. */
export const enableExpansion = (pool: string): string => `zpool set feature@raidz_expansion=enabled ${pool}`;
