/** Moves finished tasks to the index, with the status from the last line of their log. */

import type { Context } from '../kernel/types.ts';
import { epochSecondsOf } from '../os/wall-clock.ts';
import { activeTasks, archiveTasks, type TaskEntry, writeActive } from './task-files.ts';
import type { TasksWorld, Upid } from './types.ts';
import { parseUpid, taskLogPath } from './upid.ts';

/** `active` lists all running tasks, plus recently finished ones up to this total. */
const ACTIVE_MAX = 25;
/** Number of characters read from the end of a log. */
const TAIL = 4096;

/** Reads the status from the last line of a log. A log without a status line belongs to a worker that died. */
function loggedStatus(world: TasksWorld, host: string, upid: Upid): string {
  const log = world.os[host]?.files[taskLogPath(upid)];
  if (log === undefined) return 'unable to open file - No such file or directory';
  if (log.content === '') return 'unable to read tail (got 0 bytes)';
  const last = log.content.slice(-TAIL).trimEnd().split('\n').at(-1) ?? '';
  const [, status, error] = /^TASK (?:(OK|WARNINGS: \d+)|ERROR: (.+))$/.exec(last) ?? [];
  return status ?? error ?? 'unexpected status';
}

function startedAt({ upid }: TaskEntry): number {
  return parseUpid(upid)?.startedAtS ?? 0;
}

/** Updates a host's task lists, as every Proxmox VE daemon does periodically. `started` is a new task to add. */
export function updateTaskLists<W extends TasksWorld>(ctx: Context<W>, host: string, started?: Upid): void {
  const listed = activeTasks(ctx.world, host);
  const all = started === undefined ? listed : [...listed, { upid: started, isSaved: false }];
  const workers = new Set((ctx.world.tasks[host] ?? []).map(({ upid }) => upid));
  const ended = all
    .filter(({ upid }) => !workers.has(upid))
    .toSorted((a, b) => startedAt(b) - startedAt(a))
    .map((task) => {
      if (task.endedAtS !== undefined) return task;
      const endedAtS = epochSecondsOf(ctx.world, ctx.nowMs);
      return { ...task, endedAtS, status: loggedStatus(ctx.world, host, task.upid) };
    });
  const fresh = ended.filter(({ isSaved }) => !isSaved);
  if (started === undefined && fresh.length === 0) return;
  archiveTasks(ctx, host, fresh);
  const running = all.filter(({ upid }) => workers.has(upid));
  const latest = ended.slice(0, Math.max(0, ACTIVE_MAX - running.length));
  writeActive(ctx, host, [...running, ...latest.map((task) => ({ ...task, isSaved: true }))]);
}
