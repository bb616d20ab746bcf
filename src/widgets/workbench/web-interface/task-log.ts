/** Builds the content of the task list, the cluster log and the task viewer. */
import type { Viewer } from '#course/web-interface/action.ts';
import { proxyFailure } from '#shell/api/proxy.ts';
import { clusterTasks, type TaskRow, tasksOfNode } from '#shell/api/tasks.ts';
import type { ShellWorld } from '#shell/types.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { parseUpid, taskLogPath } from '#simulator/tasks/upid.ts';
import { factsTable, type Part, type Table, type Value } from './panel.ts';
import { taskDescription } from './task-description.ts';
import { timestampText } from './viewer.ts';

const SEVERITIES = ['panic', 'alert', 'critical', 'error', 'warning', 'notice', 'info', 'debug'];
/** The number of rows that the real interface requests. */
const CLUSTER_LOG_ROWS = 50;

function statusOf({ text }: Viewer, { status }: TaskRow): Value {
  if (status === undefined) return { text: text('mark.running'), mark: 'running' };
  if (status === 'OK') return { text: status };
  if (status.startsWith('WARNINGS: '))
    return { text: status.replace('WARNINGS', text('task.warnings')), mark: 'warning' };
  return { text: text('failed', { status }), mark: 'error' };
}

/** Builds a table of tasks, in which each row opens its task's viewer. */
export function taskTable(viewer: Viewer, title: string, tasks: readonly TaskRow[]): Table {
  const { text } = viewer;
  const head = ['startTime', 'endTime', 'node', 'userName', 'description', 'status'] as const;
  return {
    kind: 'table',
    title,
    hidesTitle: true,
    head: head.map((label) => text(label)),
    minor: [1, 2, 3],
    rows: tasks.map((task) => ({
      id: task.upid,
      upid: task.upid,
      cells: [
        timestampText(viewer, task.starttime),
        task.endtime === undefined ? '' : timestampText(viewer, task.endtime),
        task.node,
        task.user,
        taskDescription(viewer, task),
        statusOf(viewer, task),
      ],
    })),
  };
}

export function clusterTaskTable(viewer: Viewer): Table {
  return taskTable(viewer, viewer.text('tasks'), clusterTasks(viewer.world, viewer.host));
}

export function clusterLogTable(viewer: Viewer): Table {
  const { world, host, text } = viewer;
  const entries = runningPmxcfs(world, host)?.pmxcfs.clusterLog.slice(-CLUSTER_LOG_ROWS) ?? [];
  return {
    kind: 'table',
    title: text('log.cluster'),
    hidesTitle: true,
    head: [
      text('page.time'),
      text('node'),
      text('log.service'),
      'PID',
      text('userName'),
      text('severity'),
      text('zfs.message'),
    ],
    minor: [2, 3, 4],
    rows: entries.toReversed().map(({ uid, loggedAtMs, node, tag, pid, user, priority, message }) => ({
      id: `${node}:${loggedAtMs}:${uid}`,
      cells: [
        timestampText(viewer, epochSecondsOf(world, loggedAtMs)),
        node,
        tag,
        String(pid),
        user,
        SEVERITIES[priority] ?? '',
        message,
      ],
    })),
  };
}

export function findTask(world: ShellWorld, upid: string): TaskRow | undefined {
  const node = parseUpid(upid)?.node;
  return node === undefined ? undefined : tasksOfNode(world, node).find((task) => task.upid === upid);
}

export interface TaskView {
  readonly title: string;
  /** The task's outcome, or "running"; undefined while the task's node cannot be reached. */
  readonly result: Value | undefined;
  readonly output: Part;
  readonly status: Part;
}

export function taskView(viewer: Viewer, upid: string): TaskView | undefined {
  const { world, host, text } = viewer;
  const task = findTask(world, upid);
  if (!task) return undefined;
  const title = `${text('taskViewer')}: ${taskDescription(viewer, task)}`;
  const failure = proxyFailure(world, host, task.node);
  if (failure !== undefined) {
    const message = { kind: 'message', title: failure, mark: 'error' } as const;
    return { title, result: undefined, output: message, status: message };
  }
  const log = world.os[task.node]?.files[taskLogPath(upid)]?.content.trimEnd() || 'no content';
  const { starttime, endtime } = task;
  const ending: [string, string][] =
    endtime === undefined
      ? []
      : [
          [text('endTime'), timestampText(viewer, endtime)],
          [text('duration'), `${endtime - starttime}s`],
        ];
  const facts = factsTable(text('status'), [
    [text('status'), task.status === undefined ? 'running' : `stopped: ${task.status}`],
    [text('task.type'), task.type],
    [text('userName'), task.user],
    [text('node'), task.node],
    [text('task.pid'), String(task.pid)],
    [text('startTime'), timestampText(viewer, starttime)],
    ...ending,
    [text('task.upid'), upid],
  ]);
  return {
    title,
    result: statusOf(viewer, task),
    output: { kind: 'log', title: text('task.output'), lines: log.split('\n') },
    status: { ...facts, hidesTitle: true },
  };
}
