/**
 * Lines that task workers write to the system log. The start and end of a task get there through the cluster log
 * instead.
 */
import { type LogLine, type LogTable, PRIORITY } from '../os/log-line.ts';
import { unitDefinition } from '../os/unit-table.ts';
import type { TasksWorld } from './types.ts';
import { parseUpid } from './upid.ts';

/** Start messages of the task types that log one (API2/Qemu.pm, API2/LXC/Status.pm). */
const START_MESSAGES: Readonly<Record<string, string>> = {
  qmstart: 'start VM',
  qmstop: 'stop VM',
  qmshutdown: 'shutdown VM',
  vzstart: 'starting CT',
  vzstop: 'stopping CT',
  vzshutdown: 'shutdown CT',
};

function line(program: string, upid: string, priority: number, text: string): LogLine {
  const unit = unitDefinition(program)?.name;
  return { identifier: program, pid: parseUpid(upid)?.pid, unit, priority, text };
}

export const tasksLog: LogTable<TasksWorld> = {
  'tasks.started': ({ data: { upid, program } }) => {
    const { type = '', id } = parseUpid(upid) ?? {};
    const words = START_MESSAGES[type];
    return words === undefined ? [] : [line(program, upid, PRIORITY.info, `${words} ${id}: ${upid}`)];
  },
  'tasks.logged': ({ data: { upid, program, text, isError } }) => [
    line(program, upid, isError ? PRIORITY.error : PRIORITY.info, text),
  ],
  'tasks.ended': ({ data: { upid, status, program } }) => {
    const isFine = status === 'OK' || status.startsWith('WARNINGS: ');
    return isFine ? [] : [line(program, upid, PRIORITY.error, status)];
  },
};
