/** The journal lines of pvescheduler. */
import { type LogLine, type LogTable, PRIORITY } from '../os/log-line.ts';
import type { ReplicationWorld } from './types.ts';

function schedulerLines(pid: number, priority: number, text: string): readonly LogLine[] {
  const source = { identifier: 'pvescheduler', unit: 'pvescheduler', pid, priority };
  return text.split('\n').map((line) => ({ ...source, text: line }));
}

export const replicationLog: LogTable<ReplicationWorld> = {
  'replication.round-failed': ({ data: { pid, error } }) =>
    schedulerLines(pid, PRIORITY.error, `replication: ${error}`),
  'replication.job-failed': ({ data: { job, pid, error } }) =>
    schedulerLines(pid, PRIORITY.warning, `${job}: got unexpected replication job error - ${error}`),
};
