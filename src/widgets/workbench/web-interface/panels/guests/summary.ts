/** A guest: Summary, Hardware, Task History and, for those with jobs, Replication. */

import type { GuestResourceRow, ResourceRow } from '../../../../../shell/api/resources.ts';
import { tasksOfNode } from '../../../../../shell/api/tasks.ts';
import { guestConfig } from '../../../../../simulator/guests/config.ts';
import { bytesText } from '../../../../../simulator/os/amounts.ts';
import { factsTable, type Page, type Part } from '../../panel.ts';
import { taskTable } from '../../task-log.ts';
import { markOf } from '../../tree/item.ts';
import { cpuText, NOTHING, shareText, uptimeText } from '../../values.ts';
import type { Viewer } from '../../viewer.ts';
import { replicationStatusPage } from '../ha/replication.ts';

function summaryParts({ text }: Viewer, row: GuestResourceRow): Part[] {
  const { name, vmid, status, hastate, node, mem, maxmem, maxdisk, cpu, uptime = 0, lock } = row;
  const mark = markOf(row) ?? 'unknown';
  const title = `${name ?? vmid}${uptime ? ` (${text('uptime')}: ${uptimeText({ uptime }, text)})` : ''}`;
  return [
    factsTable(title, [
      [text('status'), { text: lock ? `${status} (${lock})` : status, mark }],
      [text('haState'), hastate ?? text('none')],
      [text('node'), node],
      [text('cpuUsage'), { text: cpuText(row, text), ...(cpu === undefined ? {} : { share: cpu }) }],
      [
        text('memoryUsage'),
        { text: shareText(mem, maxmem, text), ...(maxmem ? { share: (mem ?? 0) / maxmem } : {}) },
      ],
      [text('bootdiskSize'), maxdisk ? bytesText(maxdisk) : NOTHING],
    ]),
  ];
}

/** What stands in its file, as the tables Hardware and Resources name it. */
function hardwareParts({ world, text }: Viewer, { type, vmid, node }: GuestResourceRow): Part[] {
  const config = Object.entries(guestConfig(world, node, type, String(vmid)) ?? {});
  return [factsTable(text(type === 'qemu' ? 'hardware' : 'resources'), config)];
}

/** Of a guest whose node is silent nobody knows more than the summary. */
export function guestPages(viewer: Viewer, row: GuestResourceRow, rows: readonly ResourceRow[]): Page[] {
  const { world, text } = viewer;
  const { type, node, vmid } = row;
  const summary: Page = { id: 'summary', title: text('summary'), parts: () => summaryParts(viewer, row) };
  if (row.status === 'unknown') return [summary];
  const tasks = () => tasksOfNode(world, node).filter(({ id }) => id === String(vmid));
  return [
    summary,
    {
      id: 'hardware',
      title: text(type === 'qemu' ? 'hardware' : 'resources'),
      parts: () => hardwareParts(viewer, row),
    },
    {
      id: 'tasks',
      title: text('taskHistory'),
      parts: () => [taskTable(viewer, text('taskHistory'), tasks())],
    },
    replicationStatusPage(viewer, rows, node, row),
  ];
}
