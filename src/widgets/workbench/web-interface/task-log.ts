/** The log panel: what runs, and what ran last; and the log of one task. */
import { clusterTasks, type TaskRow, taskLog } from '../../../shell/api/tasks.ts';
import type { Mark } from './marks.ts';
import type { Table, Value } from './panel.ts';
import type { ClusterViewTexts } from './texts.ts';
import { momentText, type Viewer } from './viewer.ts';

/** More would push the page away. */
const SHOWN = 8;
const LINES = 500;

const KINDS: Readonly<Record<string, string>> = { q: 'VM', qm: 'VM', vz: 'CT', ha: 'HA' };

/** `VM 100 - Start`; a type that the web interface would word otherwise stays as it is. */
function descriptionOf({ type, id }: TaskRow, text: ClusterViewTexts): string {
  const [, kind = '', verb] = /^(q(?=migrate$)|qm|vz|ha)(\w+)$/.exec(type) ?? [];
  switch (verb) {
    case 'start':
    case 'shutdown':
    case 'stop':
    case 'reboot':
    case 'migrate':
    case 'create':
    case 'destroy':
    case 'snapshot':
    case 'rollback':
      return `${KINDS[kind]} ${id} - ${text(verb)}`;
    default:
      return type === 'clustercreate' ? text('createCluster') : `${type} ${id}`.trim();
  }
}

function statusOf({ status }: Pick<TaskRow, 'status'>, text: ClusterViewTexts): Value {
  if (status === undefined) return { text: text('mark.running'), mark: 'running' };
  if (status === 'OK') return { text: status, mark: 'available' };
  const mark: Mark = status.startsWith('WARNINGS: ') ? 'warning' : 'error';
  return { text: mark === 'warning' ? status : text('failed', { status }), mark };
}

/** The latest of these tasks, newest first; their descriptions open their logs. */
export function taskTable(viewer: Viewer, title: string, tasks: readonly TaskRow[]): Table {
  const { text } = viewer;
  return {
    kind: 'table',
    title,
    head: [
      text('startTime'),
      text('endTime'),
      text('node'),
      text('userName'),
      text('description'),
      text('status'),
    ],
    minor: [1, 3],
    rows: tasks.slice(0, SHOWN).map((task) => {
      const { upid, node, starttime, endtime, user } = task;
      return {
        id: upid,
        cells: [
          momentText(viewer, starttime),
          endtime === undefined ? '…' : momentText(viewer, endtime),
          node,
          user,
          { text: descriptionOf(task, text), order: { kind: 'task', node, upid } },
          statusOf(task, text),
        ],
      };
    }),
  };
}

/** The latest tasks of the cluster. */
export function clusterTaskTable(viewer: Viewer): Table {
  return taskTable(viewer, viewer.text('tasks'), clusterTasks(viewer.world, viewer.host));
}

export interface TaskView {
  readonly title: string;
  readonly status: Value;
  readonly lines: readonly string[];
}

/** What the task viewer shows; undefined when nobody knows the task any more. */
export function taskView(viewer: Viewer, upid: string): TaskView | undefined {
  const { world, host, text } = viewer;
  const task = clusterTasks(world, host).find((one) => one.upid === upid);
  if (task === undefined) return undefined;
  return {
    title: `${text('taskViewer')}: ${descriptionOf(task, text)}`,
    status: statusOf(task, text),
    lines: taskLog(world, task.node, upid, 0, LINES).map(({ t }) => t),
  };
}
