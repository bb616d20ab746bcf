/** Node > Disks > ZFS, and a pool's Detail window. */
import type { Context } from '../../../../../course/clicks/action.ts';
import { createPool } from '../../../../../course/clicks/actions/storage/create-pool.ts';
import { destroyPool, showPool } from '../../../../../course/clicks/actions/storage/pools.ts';
import { zfsPoolDetail } from '../../../../../shell/api/zfs-pool-detail.ts';
import { zfsPoolRows } from '../../../../../shell/api/zfs-pools.ts';
import { bytesText } from '../../../../../simulator/os/amounts.ts';
import type { Mark } from '../../marks.ts';
import { type Cell, factsTable, type Part, type Table, type WindowContent } from '../../panel.ts';

const HEALTH: Readonly<Record<string, Mark>> = {
  ONLINE: 'online',
  AVAIL: 'online',
  INUSE: 'online',
  DEGRADED: 'warning',
  REMOVED: 'warning',
};

function healthCell(state: string): Cell {
  return state && { text: state, mark: HEALTH[state] ?? 'offline' };
}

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

export function poolWindow({ world, node, text, row = '' }: Context): WindowContent {
  const title = `${text('status')}: ${row}`;
  const detail = zfsPoolDetail(world, node, row);
  if (!detail)
    return {
      title,
      parts: [{ kind: 'message', title: `cannot open '${row}': no such pool`, mark: 'error' }],
    };
  const { state = '', scan, status, action, errors } = detail.sections;
  const optional = [
    [text('zfs.scan'), scan],
    [text('status'), status],
    [text('zfs.action'), action],
    [text('zfs.errors'), errors],
  ] as const;
  const facts = factsTable(text('status'), [
    [text('health'), healthCell(state)],
    ...optional.flatMap(([label, value]) => (value === undefined ? [] : [[label, value] as const])),
  ]);
  const devices: Table = {
    kind: 'table',
    title: text('devices'),
    head: [text('name'), text('health'), 'READ', 'WRITE', 'CKSUM', text('zfs.message')],
    rows: detail.devices.map(({ name, level, state: health, errors: counts, message }, at) => {
      const [read = '', write = '', checksum = ''] = counts;
      return {
        id: `${at}/${name}`,
        level,
        cells: [name, healthCell(health), read, write, checksum, message],
      };
    }),
  };
  return { title, parts: [{ ...facts, hidesTitle: true }, devices] };
}
