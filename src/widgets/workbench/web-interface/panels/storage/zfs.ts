/** Node > Disks > ZFS: the list of pools. */
import type { Context } from '#course/web-interface/action.ts';
import { createPool } from '#course/web-interface/actions/storage/create-pool.ts';
import { destroyPool, showPool } from '#course/web-interface/actions/storage/pools.ts';
import { zfsPoolRows } from '#shell/api/zfs-pools.ts';
import { bytesText } from '#simulator/os/format.ts';
import type { Part } from '../../panel.ts';
import { healthCell } from './pool-health.ts';

export function zfsPage({ world, node, text }: Context): Part[] {
  const labels = ['name', 'size', 'free', 'allocated', 'fragmentation', 'health'] as const;
  return [
    {
      kind: 'table',
      title: 'ZFS',
      hidesTitle: true,
      head: labels.map((label) => text(label)),
      minor: [3, 4],
      tools: [createPool, showPool, destroyPool],
      open: showPool,
      rows: zfsPoolRows(world, node).map(({ name, size, free, alloc, frag, health }) => ({
        id: name,
        cells: [
          name,
          ...[size, free, alloc].map((bytes) => bytesText(bytes)),
          `${frag}%`,
          healthCell(health),
        ],
      })),
    },
  ];
}
