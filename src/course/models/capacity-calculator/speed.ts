/**
 * Estimates a pool's read and write performance in multiples of one disk. It uses only the layout: how many disks
 * work in parallel, not how fast each is.
 */
import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import { type Design, topLevelsOf } from '../pool-setup/design.ts';
import { isData } from '../pool-setup/purpose.ts';

type SpeedKind = 'randomRead' | 'randomWrite' | 'streamRead' | 'streamWrite';

/** Performance for each kind of I/O, in multiples of one disk. */
export type Speed = Readonly<Record<SpeedKind, number>>;

/**
 * The performance of one top-level vdev. A mirror reads from and writes to all its disks. A raidz spreads each block
 * over its disks, so it has the random I/O of one disk and the sequential throughput of its data disks. According to
 * zpoolconcepts(7), the same holds for each redundancy group of a dRAID that fits on the disks without the spares.
 */
export function vdevSpeed(layout: Layout, disks: number): Speed {
  switch (layout.type) {
    case 'disk':
      return { randomRead: 1, randomWrite: 1, streamRead: 1, streamWrite: 1 };
    case 'mirror':
      return { randomRead: disks, randomWrite: 1, streamRead: disks, streamWrite: 1 };
    case 'raidz': {
      const data = disks - layout.parity;
      return { randomRead: 1, randomWrite: 1, streamRead: data, streamWrite: data };
    }
    case 'draid': {
      const width = layout.data + layout.parity;
      const groups = Math.max(1, Math.floor((disks - layout.spares) / width));
      const data = ((disks - layout.spares) * layout.data) / width;
      return { randomRead: groups, randomWrite: groups, streamRead: data, streamWrite: data };
    }
  }
}

/** The performance of the whole pool, whose data vdevs work in parallel. */
export function poolSpeed(design: Pick<Design, 'vdevs'>): Speed {
  const speeds = topLevelsOf(design)
    .filter(isData)
    .map(({ layout, disks }) => vdevSpeed(layout, disks.length));
  const sum = (kind: SpeedKind) => speeds.reduce((all, speed) => all + speed[kind], 0);
  return {
    randomRead: sum('randomRead'),
    randomWrite: sum('randomWrite'),
    streamRead: sum('streamRead'),
    streamWrite: sum('streamWrite'),
  };
}
