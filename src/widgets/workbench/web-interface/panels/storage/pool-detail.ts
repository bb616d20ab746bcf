/** The window with a pool's status and devices. */
import type { Context } from '#course/web-interface/action.ts';
import { zfsPoolDetail } from '#shell/api/zfs-pool-detail.ts';
import { factsTable, type Table, type WindowContent } from '../../panel.ts';
import { healthCell } from './pool-health.ts';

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
