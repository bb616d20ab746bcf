/** Builds a guest's Summary page: its status, resource usage and notes. */
import type { Context } from '#course/web-interface/action.ts';
import { selectedFile, selectedGuest } from '#course/web-interface/actions/guests/guest.ts';
import { editNotes } from '#course/web-interface/actions/guests/settings.ts';
import { bytesText } from '#simulator/os/format.ts';
import { factsTable, type Part } from '../../panel.ts';
import { markOf } from '../../tree/item.ts';
import { cpuText, NO_VALUE, uptimeText, usagePercentText } from '../../values.ts';

export function summaryPage(context: Context): Part[] {
  const { text } = context;
  const row = selectedGuest(context);
  if (!row) return [];
  const { name, vmid, hastate, node, mem, maxmem, maxdisk, cpu, uptime = 0, lock, status } = row;
  const notes = selectedFile(context).config.description?.trim();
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
        { text: usagePercentText(mem, maxmem, text), ...(maxmem ? { share: (mem ?? 0) / maxmem } : {}) },
      ],
      [text('bootdiskSize'), maxdisk ? bytesText(maxdisk) : NO_VALUE],
    ]),
    {
      kind: 'table',
      title: text('page.notes'),
      rows: notes ? [{ id: 'notes', cells: [notes] }] : [],
      tools: [editNotes],
      open: editNotes,
    },
  ];
}
