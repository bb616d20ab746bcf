/** The Search page: a table of all resources, or of those in the selected folder. */
import type { ResourceRow } from '#shell/api/resources.ts';
import { splitList } from '#simulator/settings/values.ts';
import type { Table } from '../../panel.ts';
import { isGuest, markOf, nameOf } from '../../tree/item.ts';
import { NO_VALUE, uptimeText, usageBarCell } from '../../values.ts';
import type { Viewer } from '../../viewer.ts';

type Load = Partial<Record<'cpu' | 'mem' | 'maxmem' | 'disk' | 'maxdisk' | 'uptime', number>>;

export function resourcesTable({ text }: Viewer, rows: readonly ResourceRow[], title: string): Table {
  return {
    kind: 'table',
    title,
    hidesTitle: true,
    minor: [2, 6],
    head: [
      text('type'),
      text('description'),
      text('diskUsagePercent'),
      text('memoryUsagePercent'),
      text('cpuUsage'),
      text('uptime'),
      'Tags',
    ],
    rows: rows.map((row) => {
      const mark = markOf(row);
      // A guest's disk usage stays empty: the host knows the disk's size, but not how full it is.
      const { cpu, mem, maxmem, disk, maxdisk, uptime = 0 }: Load = row.type === 'pool' ? {} : row;
      return {
        id: row.id,
        cells: [
          row.type,
          { text: nameOf(row), ...(mark ? { mark } : {}) },
          usageBarCell(disk, maxdisk),
          usageBarCell(mem, maxmem),
          usageBarCell(cpu, 1),
          uptimeText({ uptime }, text),
          isGuest(row) && row.tags ? splitList(row.tags).join(' ') : NO_VALUE,
        ],
      };
    }),
  };
}
