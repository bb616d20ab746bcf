/** Node > Disks, and ZFS below it with the devices of each pool. */

import { diskRows } from '../../../../../shell/api/disks.ts';
import { zfsPoolRows } from '../../../../../shell/api/zfs-pools.ts';
import { labelFor } from '../../../../../shell/programs/zpool/vdev-label.ts';
import { bytesText } from '../../../../../simulator/os/amounts.ts';
import type { Pool } from '../../../../../simulator/zfs/types.ts';
import { poolTree, stateName, type VdevView } from '../../../../../simulator/zfs/views/pool-tree.ts';
import type { Mark } from '../../marks.ts';
import type { Page, Row, Table, Value } from '../../panel.ts';
import type { Viewer } from '../../viewer.ts';
import { zfsTools } from '../tools/zfs.ts';

const TYPES = { ssd: 'SSD', hdd: 'Hard Disk', nvme: 'nvme' } as const;

/** The web interface asks for the partitions of the system's disk too, and then says only that there are some. */
function usage(used: string | undefined): string | undefined {
  return used === 'BIOS boot' ? 'partitions' : used;
}

export function disksPage({ world, text }: Viewer, node: string): Page {
  const table = (): Table => ({
    kind: 'table',
    title: text('disks'),
    head: [
      text('device'),
      text('type'),
      text('usage'),
      text('size'),
      'GPT',
      text('model'),
      text('serial'),
      'S.M.A.R.T.',
    ],
    rows: diskRows(world, node).map(({ devpath, type, used, size, gpt, model, serial, health }) => ({
      id: devpath,
      cells: [
        devpath,
        TYPES[type],
        usage(used) ?? text('no'),
        bytesText(size),
        text(gpt ? 'yes' : 'no'),
        model,
        serial,
        health,
      ],
    })),
  });
  return { id: 'disks', title: text('disks'), parts: () => [table()] };
}

const HEALTH: Readonly<Record<string, Mark>> = { ONLINE: 'online', DEGRADED: 'warning', REMOVED: 'warning' };

function healthCell(state: string): Value {
  return { text: state, mark: HEALTH[state] ?? 'offline' };
}

function poolsTable(viewer: Viewer, node: string): Table {
  const { world, text } = viewer;
  return {
    kind: 'table',
    title: 'ZFS',
    head: [
      text('name'),
      text('size'),
      text('free'),
      text('allocated'),
      text('fragmentation'),
      text('health'),
      text('deduplication'),
    ],
    tools: zfsTools(viewer, node),
    rows: zfsPoolRows(world, node).map(({ name, size, free, alloc, frag, health, dedup }) => ({
      id: name,
      cells: [
        name,
        bytesText(size),
        bytesText(free),
        bytesText(alloc),
        `${frag}%`,
        healthCell(health),
        dedup.toFixed(2),
      ],
    })),
  };
}

/** `Devices` of a pool as its window `Detail` has them: groups, then their disks. */
function devicesTable({ world, text }: Viewer, node: string, pool: Pool): Table {
  const label = labelFor({ ctx: { world }, host: node }, new Set<string>());
  const rowsOf = ({ vdev, place, health, errors, children }: VdevView, depth: number): Row[] => [
    {
      id: vdev.guid,
      cells: [
        `${'· '.repeat(depth)}${label(vdev, place)}`,
        healthCell(stateName(health)),
        ...[errors.read, errors.write, errors.checksum].map(String),
      ],
    },
    ...children.flatMap((child) => rowsOf(child, depth + 1)),
  ];
  const tree = poolTree(world, node, pool);
  return {
    kind: 'table',
    title: `${text('devices')}: ${pool.name}`,
    head: [text('name'), text('health'), 'READ', 'WRITE', 'CKSUM'],
    rows: [...Object.values(tree.vdevs).flat(), ...tree.caches].flatMap((view) => rowsOf(view, 0)),
  };
}

export function zfsPage(viewer: Viewer, node: string): Page {
  const parts = () => {
    const pools = Object.values(viewer.world.zfs[node]?.pools ?? {});
    return [poolsTable(viewer, node), ...pools.map((pool) => devicesTable(viewer, node, pool))];
  };
  return { id: 'zfs', title: 'ZFS', parts };
}
