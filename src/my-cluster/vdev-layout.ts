import type { Layout } from '#simulator/zfs/vdev/layout.ts';
import type { PastedVdev } from './parse/paste.ts';

/** The simulator's layout for a pasted vdev. A dRAID whose name has no details gets the defaults of ZFS. */
export function layoutOf({
  type,
  disks,
  draid,
}: Pick<PastedVdev, 'type' | 'draid'> & { disks: readonly unknown[] }): Layout {
  if (type === 'disk' || type === 'mirror') return { type };
  const parity = Number(type.at(-1));
  if (type.startsWith('raidz')) return { type: 'raidz', parity };
  return { type: 'draid', parity, data: Math.min(8, disks.length - parity), spares: 0, ...draid };
}
