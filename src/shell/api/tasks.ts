import type { World } from '#simulator/cluster.ts';
import { processGroupOf } from '#simulator/pmxcfs/cluster-status.ts';
import { activeTasks } from '#simulator/tasks/task-files.ts';
import { type TaskView, tasksOf } from '#simulator/tasks/tasks.ts';
import { parseUpid, taskLogPath } from '#simulator/tasks/upid.ts';
import { failParameter } from '../pve-cli/errors.ts';

/** A task as listed by `/cluster/tasks` and `/nodes/NODE/tasks`. Times are in seconds since 1970. */
export type TaskRow = {
  readonly upid: string;
  readonly node: string;
  readonly pid: number;
  /** The worker's start time, in hundredths of a second since boot. */
  readonly pstart: number;
  readonly starttime: number;
  readonly type: string;
  readonly id: string;
  readonly user: string;
  /** The end time; absent while the task runs. */
  readonly endtime?: number;
  /** The result: `OK`, `WARNINGS: 1` or an error message. Absent while the task runs. */
  readonly status?: string;
};

function taskRow({ startTicks, startedAtS, endedAtS, ...task }: TaskView): TaskRow {
  return { ...task, pstart: startTicks, starttime: startedAtS, endtime: endedAtS };
}

/** All tasks that a node knows of, newest first. */
export function tasksOfNode(world: World, node: string): TaskRow[] {
  return tasksOf(world, node).map(taskRow);
}

/** The recent tasks of all nodes connected to this host, newest first. */
export function clusterTasks(world: World, host: string): TaskRow[] {
  return processGroupOf(world, host)
    .flatMap((node) => {
      const latest = new Set(activeTasks(world, node).map(({ upid }) => upid));
      return tasksOfNode(world, node).filter(({ upid }) => latest.has(upid));
    })
    .sort((a, b) => b.starttime - a.starttime);
}

/**
 * Reads a task's log.
 * @throws PveError if the UPID is invalid or unknown
 */
function requireLog(world: World, node: string, upid: string): string {
  if (parseUpid(upid) === undefined) failParameter('upid', 'unable to parse worker upid');
  const log = world.os[node]?.files[taskLogPath(upid)];
  return log?.content ?? failParameter('upid', 'no such task');
}

/** A line of a log: its number from 1, and its text. */
export type TaskLogRow = { readonly n: number; readonly t: string };

/**
 * Up to `limit` lines of a task's log from index `start`.
 * @throws PveError if there is no such task
 */
export function taskLog(
  world: World,
  node: string,
  upid: string,
  start: number,
  limit: number,
): TaskLogRow[] {
  const text = requireLog(world, node, upid).replace(/\n$/, '');
  const lines = text === '' ? ['no content'] : text.split('\n');
  return lines.map((t, at) => ({ n: at + 1, t })).slice(start, start + limit);
}

/** The response of `/nodes/NODE/tasks/UPID/status`. */
export type TaskStatus = Omit<TaskRow, 'endtime' | 'status'> & {
  readonly status: 'running' | 'stopped';
  readonly exitstatus?: string;
};

/**
 * Returns whether a task is still running and, if not, its result.
 * @throws PveError if there is no such task
 */
export function taskStatus(world: World, node: string, upid: string): TaskStatus {
  requireLog(world, node, upid);
  const task = tasksOfNode(world, node).find((one) => one.upid === upid);
  if (task === undefined) return failParameter('upid', 'no such task');
  const { endtime, status: exitstatus, ...about } = task;
  return endtime === undefined
    ? { ...about, status: 'running' }
    : { ...about, status: 'stopped', ...(exitstatus === undefined ? {} : { exitstatus }) };
}
