/** A node: Summary, Disks, ZFS, Ceph, Replication and Task History. One that is silent has its name and its state. */
import { nodeStatus } from '../../../../../shell/api/node-status.ts';
import type { NodeResourceRow, ResourceRow } from '../../../../../shell/api/resources.ts';
import { tasksOfNode } from '../../../../../shell/api/tasks.ts';
import type { Mark } from '../../marks.ts';
import { factsTable, type Page, type Part } from '../../panel.ts';
import { taskTable } from '../../task-log.ts';
import { markOf } from '../../tree/item.ts';
import { cpuText, shareText, uptimeText } from '../../values.ts';
import { isAtLeast, type Viewer } from '../../viewer.ts';
import { cephPages } from '../ceph/status.ts';
import { replicationStatusPage } from '../ha/replication.ts';
import { disksPage, zfsPage } from '../storage/disks.ts';

function summaryParts(viewer: Viewer, row: NodeResourceRow): Part[] {
  const { world, text } = viewer;
  const mark: Mark = markOf(row) ?? 'unknown';
  const state = { text: text(`mark.${mark}`), mark };
  if (row.status !== 'online') return [factsTable(row.node, [[text('status'), state]])];
  const { cpu, cpuinfo, memory, rootfs, uptime, pveversion, ...status } = nodeStatus(world, row.node);
  const { sysname, release, version } = status['current-kernel'];
  const versionLabel = isAtLeast(viewer, '8') ? text('managerVersion') : text('pveManagerVersion');
  return [
    factsTable(`${row.node} (${text('uptime')}: ${uptimeText({ uptime }, text)})`, [
      [text('status'), state],
      [text('cpuUsage'), { text: cpuText({ cpu, maxcpu: cpuinfo.cpus }, text), share: cpu }],
      [
        text('ramUsage'),
        { text: shareText(memory.used, memory.total, text), share: memory.used / memory.total },
      ],
      [
        text('hdSpace'),
        { text: shareText(rootfs.used, rootfs.total, text), share: rootfs.used / rootfs.total },
      ],
      ['CPU(s)', text('processors', { count: cpuinfo.cpus, model: cpuinfo.model })],
      [text('kernelVersion'), `${sysname} ${release} ${version}`],
      [versionLabel, pveversion],
    ]),
  ];
}

export function nodePages(viewer: Viewer, row: NodeResourceRow, rows: readonly ResourceRow[]): Page[] {
  const { world, text } = viewer;
  const { node } = row;
  const summary: Page = { id: 'summary', title: text('summary'), parts: () => summaryParts(viewer, row) };
  if (row.status !== 'online') return [summary];
  const history = () => [taskTable(viewer, text('taskHistory'), tasksOfNode(world, node))];
  return [
    summary,
    disksPage(viewer, node),
    zfsPage(viewer, node),
    ...cephPages({ ...viewer, host: node }),
    replicationStatusPage(viewer, rows, node),
    { id: 'tasks', title: text('taskHistory'), parts: history },
  ];
}
