/** The task lists in `/var/log/pve/tasks`: `active` holds running and recent tasks, `index` all finished ones. */

import { memoize } from '../kernel/memoize.ts';
import type { Context } from '../kernel/types.ts';
import { localFileSystem } from '../os/files/filesystem.ts';
import type { OsWorld } from '../os/types.ts';
import type { TasksWorld, Upid } from './types.ts';

/** One line of a task list. */
export interface TaskEntry {
  readonly upid: Upid;
  /** Whether the task is already in `index`. */
  readonly isSaved: boolean;
  /** The end time in seconds since 1970; absent while the task runs. */
  readonly endedAtS?: number;
  /** The task's result: `OK`, `WARNINGS: 1` or an error message. */
  readonly status?: string;
}

const ACTIVE = '/var/log/pve/tasks/active';
const INDEX = '/var/log/pve/tasks/index';
/** The size above which `index` is rotated to `index.1` (RESTEnvironment.pm). */
const INDEX_MAX_BYTES = 50_000;

function parseEnd(
  seconds: string | undefined,
  status: string | undefined,
): Pick<TaskEntry, 'endedAtS' | 'status'> {
  if (seconds === undefined) return {};
  return { endedAtS: parseInt(seconds, 16), ...(status === undefined ? {} : { status }) };
}

const readActive = memoize((text): readonly TaskEntry[] =>
  text.split('\n').flatMap((line) => {
    const [, upid, saved, seconds, status] = /^(\S+) ([01])(?: ([0-9A-F]{8})(?: (\S.*))?)?$/.exec(line) ?? [];
    return upid === undefined ? [] : [{ upid, isSaved: saved === '1', ...parseEnd(seconds, status) }];
  }),
);

const readIndex = memoize((text): readonly TaskEntry[] =>
  text.split('\n').flatMap((line) => {
    const [, upid, seconds, status] = /^(\S+) ([0-9A-F]{8})(?: (\S.*))?$/.exec(line) ?? [];
    return upid === undefined ? [] : [{ upid, isSaved: true, ...parseEnd(seconds, status) }];
  }),
);

function textOf(world: OsWorld, host: string, path: string): string {
  return world.os[host]?.files[path]?.content ?? '';
}

/** Returns the running and the most recently finished tasks. */
export function activeTasks(world: OsWorld, host: string): readonly TaskEntry[] {
  return readActive(textOf(world, host, ACTIVE));
}

/** Returns the finished tasks in `index.1` and `index`, oldest first. */
export function archivedTasks(world: OsWorld, host: string): readonly TaskEntry[] {
  return [`${INDEX}.1`, INDEX].flatMap((path) => readIndex(textOf(world, host, path)));
}

function formatEnd({ endedAtS, status }: TaskEntry): string {
  if (endedAtS === undefined) return '';
  const seconds = endedAtS.toString(16).toUpperCase().padStart(8, '0');
  return status === undefined ? ` ${seconds}` : ` ${seconds} ${status}`;
}

/** Overwrites the `active` list. */
export function writeActive<W extends TasksWorld>(
  ctx: Context<W>,
  host: string,
  tasks: readonly TaskEntry[],
): void {
  const lines = tasks.map((task) => `${task.upid} ${task.isSaved ? 1 : 0}${formatEnd(task)}\n`);
  localFileSystem.write(ctx, host, ACTIVE, lines.join(''), false);
}

/** Adds tasks that ended to the index. */
export function archiveTasks<W extends TasksWorld>(
  ctx: Context<W>,
  host: string,
  tasks: readonly TaskEntry[],
): void {
  if (tasks.length === 0) return;
  const lines = tasks.map((task) => `${task.upid}${formatEnd(task)}\n`);
  localFileSystem.write(ctx, host, INDEX, lines.join(''), true);
  if (textOf(ctx.world, host, INDEX).length > INDEX_MAX_BYTES)
    localFileSystem.rename(ctx, host, INDEX, `${INDEX}.1`);
}
