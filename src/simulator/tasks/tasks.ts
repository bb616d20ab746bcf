/** Starts, logs, ends and lists tasks. */

import type { Context } from '../kernel/types.ts';
import { localFileSystem } from '../os/files/filesystem.ts';
import { placeFile } from '../os/files/local-space.ts';
import { LOCK_LINES, type LockAnswer, type LockRequest, releaseLocks, requestLock } from '../os/locks.ts';
import { allocatePid, unitState } from '../os/units.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import { writeClusterLog } from '../pmxcfs/cluster-log.ts';
import { activeTasks, archivedTasks } from './task-files.ts';
import { updateTaskLists } from './task-list.ts';
import type { TaskProgram, TasksWorld, Upid, Worker } from './types.ts';
import { formatUpid, parseUpid, taskLogPath, type UpidFields } from './upid.ts';

export interface TaskSpec {
  /** The task type, such as `qmstart`, `qmigrate` or `vzcreate`. */
  readonly type: string;
  /** The task's subject, such as the VMID `100`; empty if it has none. */
  readonly id: string;
  /** The user who starts the task; `root@pam` by default. */
  readonly user?: string;
  /** The worker's PID; allocated when absent. */
  readonly pid?: number;
  /** The program that forks the worker; pvedaemon by default. */
  readonly program?: TaskProgram;
}

export interface TaskView extends UpidFields {
  readonly upid: Upid;
  /** The end time in seconds since 1970; absent while the task runs. */
  readonly endedAtS?: number;
  /**
   * The task's result: `OK`, `WARNINGS: 1` or an error message. It is `unexpected status` if the host went down
   * meanwhile.
   */
  readonly status?: string;
}

const ROOT = 'root@pam';
/** Length of a clock tick, the kernel's unit for process start times. */
const TICK_MS = 10;
const INFO = 6;
const ERROR = 3;

function isFailure(status: string): boolean {
  return status !== 'OK' && !status.startsWith('WARNINGS: ');
}

function workerOf(world: TasksWorld, host: string, upid: Upid): Worker | undefined {
  return world.tasks[host]?.find((worker) => worker.upid === upid);
}

function logToCluster<W extends TasksWorld>(
  ctx: Context<W>,
  host: string,
  { upid, program: { name, pid } }: Worker,
  priority: number,
  message: string,
): void {
  const user = parseUpid(upid)?.user ?? ROOT;
  writeClusterLog(ctx, host, { tag: name, priority, pid, user, message });
}

function createLog<W extends TasksWorld>(ctx: Context<W>, host: string, upid: Upid): void {
  const files = ctx.world.os[host]?.files ?? {};
  const common = { content: '', owner: 'www-data', modifiedAtMs: ctx.nowMs };
  const path = taskLogPath(upid);
  const directory = path.slice(0, path.lastIndexOf('/'));
  if (!files[directory])
    placeFile(files, directory, { ...common, kind: 'directory', mode: 0o755, group: 'www-data' });
  placeFile(files, path, { ...common, kind: 'file', mode: 0o640, group: 'root' });
}

/** Starts a task: creates its log file, adds it to the active list and writes to the cluster log. */
export function startTask<W extends TasksWorld>(ctx: Context<W>, host: string, spec: TaskSpec): Upid {
  const os = ctx.world.os[host];
  const startedAtS = epochSecondsOf(ctx.world, ctx.nowMs);
  const startTicks = Math.floor((ctx.nowMs - (os?.upSinceMs ?? 0)) / TICK_MS);
  const pid = spec.pid ?? (os === undefined ? 0 : allocatePid(os));
  const { type, id, user = ROOT } = spec;
  const upid = formatUpid({ node: host, pid, startTicks, startedAtS, type, id, user });
  const daemon = { name: 'pvedaemon', pid: unitState(ctx.world, host, 'pvedaemon')?.pid ?? 0 };
  const worker = { upid, program: spec.program ?? { ...daemon, isForeground: false } };
  ctx.world.tasks[host] = [...(ctx.world.tasks[host] ?? []), worker];
  createLog(ctx, host, upid);
  logToCluster(ctx, host, worker, INFO, `starting task ${upid}`);
  updateTaskLists(ctx, host, upid);
  ctx.emit('tasks.started', { upid, program: worker.program.name }, host);
  return upid;
}

/** Adds text to the log of a task, as it is. Nothing happens when its worker is gone. */
export function writeTaskLog<W extends TasksWorld>(
  ctx: Context<W>,
  host: string,
  upid: Upid,
  text: string,
): void {
  if (workerOf(ctx.world, host, upid) === undefined) return;
  localFileSystem.write(ctx, host, taskLogPath(upid), text, true);
}

/** Adds a line to a task's log. The caller adds a timestamp where the real worker does. */
export function logTask<W extends TasksWorld>(ctx: Context<W>, host: string, upid: Upid, line: string): void {
  writeTaskLog(ctx, host, upid, `${line}\n`);
}

export function workerPid(upid: Upid): number {
  return parseUpid(upid)?.pid ?? 0;
}

/** Asks for a lock file on behalf of a task, and logs the wait. The lock ends with the task at the latest. */
export function requestTaskLock<W extends TasksWorld>(
  ctx: Context<W>,
  host: string,
  upid: Upid,
  request: LockRequest,
): LockAnswer {
  const answer = requestLock(ctx.world, host, workerPid(upid), request);
  const line = LOCK_LINES[answer];
  if (line !== undefined) logTask(ctx, host, upid, line);
  return answer;
}

/** The closing line of a log. Foreground tools put a newline before an error. */
function lastLine(status: string, { isForeground }: TaskProgram): string {
  if (!isFailure(status)) return `TASK ${status}\n`;
  return `${isForeground ? '\n' : ''}TASK ERROR: ${status}\n`;
}

/** Ends a task with `OK`, `WARNINGS: 1` or an error message. Does nothing if its worker is gone. */
export function endTask<W extends TasksWorld>(
  ctx: Context<W>,
  host: string,
  upid: Upid,
  status: string,
): void {
  const worker = workerOf(ctx.world, host, upid);
  if (worker === undefined) return;
  const line = status.trimEnd().replaceAll('\n', ' ');
  writeTaskLog(ctx, host, upid, lastLine(line, worker.program));
  ctx.world.tasks[host] = (ctx.world.tasks[host] ?? []).filter((other) => other !== worker);
  releaseLocks(ctx.world, host, workerPid(upid));
  updateTaskLists(ctx, host);
  ctx.emit('tasks.ended', { upid, status: line, program: worker.program.name }, host);
  logToCluster(ctx, host, worker, isFailure(line) ? ERROR : INFO, `end task ${upid} ${line}`);
}

export function isTaskRunning(world: TasksWorld, host: string, upid: Upid): boolean {
  return workerOf(world, host, upid) !== undefined;
}

/** Removes a worker that was killed. Its log gets no closing line, so the task ends with `unexpected status`. */
export function loseTask<W extends TasksWorld>(ctx: Context<W>, host: string, upid: Upid): void {
  ctx.world.tasks[host] = (ctx.world.tasks[host] ?? []).filter((worker) => worker.upid !== upid);
  releaseLocks(ctx.world, host, workerPid(upid));
  updateTaskLists(ctx, host);
}

/** Returns a host's running and finished tasks, newest first. */
export function tasksOf(world: TasksWorld, host: string): readonly TaskView[] {
  const entries = [...activeTasks(world, host), ...archivedTasks(world, host)];
  const views = new Map<Upid, TaskView>();
  for (const { isSaved: _, ...entry } of entries) {
    const name = parseUpid(entry.upid);
    if (name !== undefined && !views.has(entry.upid)) views.set(entry.upid, { ...name, ...entry });
  }
  return [...views.values()].sort(
    (a, b) => b.startedAtS - a.startedAtS || b.startTicks - a.startTicks || b.pid - a.pid,
  );
}
