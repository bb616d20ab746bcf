/** Parses outputs whose rows are self-contained: `pvesr status`,  `qm list` and `pct list`. */

import { addFlaw, addGuest, addJob, type Reader } from './context.ts';
import { readGuestStatus } from './guest-status.ts';
import { reportValue } from './health.ts';
import { localSeconds } from './local-time.ts';

const JOB_ROW = /^(\d{3,9}-\d{1,9}) (?:(Yes|No) )?local\/(\S+)(?: (.*))?$/;
/** Matches the columns LastSync, NextSync, Duration, FailCount and State of `pvesr status`. */
const SYNC_COLUMNS = /^(-|\d{4}-\d\d-\d\d_[\d:]{8}) (\S+) (-|[\d.,]+) (\d+)(?: (.*))?$/;
/** Matches the columns Schedule, Rate and Enabled of `pvesr list`. */
const LIST_COLUMNS = /^(.+) \S+ (yes|no)$/i;

export const readReplicationStatus: Reader = (context, { text, number: line }) => {
  const read = { format: 'pvesr status', count: 1 } as const;
  if (/^JobID (?:Enabled|Target) /.test(text)) return read;
  const [, id, enabled, target, rest = ''] = JOB_ROW.exec(text) ?? [];
  if (id === undefined || target === undefined) return undefined;
  const { host } = context;
  const [, last, next = '', duration = '', failCount, state = 'OK'] = SYNC_COLUMNS.exec(rest) ?? [];
  if (enabled === undefined && last === undefined) {
    const [, schedule, listed] = LIST_COLUMNS.exec(rest) ?? [];
    addJob(context, { line, id, target, schedule, isDisabled: listed?.toLowerCase() === 'no' });
    return read;
  }
  const sync = {
    line,
    host,
    lastS: localSeconds(last ?? ''),
    nextS: localSeconds(next),
    durationS: Number.parseFloat(duration) || 0,
    isFailing: Number(failCount) > 0 || !/^(?:OK|SYNCING)\b/.test(state),
  };
  const isDisabled = enabled === undefined ? undefined : enabled === 'No';
  const known = context.paste.jobs.get(id);
  const willRun = (next === 'pending' || sync.nextS !== undefined) && !(known?.isDisabled && !known.sync);
  if (last !== undefined && isDisabled === false && !sync.isFailing && !willRun)
    reportValue(context, { number: line, text });
  addJob(context, {
    line,
    id,
    target,
    source: host,
    isDisabled,
    sync: last === undefined ? undefined : sync,
  });
  if (last === undefined) addFlaw(context, { kind: 'unclear', topic: 'replicationStatus', line, text });
  return read;
};

const VM_ROW =
  /^(\d{3,9}) (\S+(?: \S+){0,3}?) (running|stopped|[a-z][a-z-]+(?= \d+ \d+[.,]\d\d\b)) (\d+)(?: (\d+)[.,]\d+)?/;
const CONTAINER_ROW = /^(\d{3,9}) (running|stopped|unknown)(?: ([a-z-]+)(?= \w))?(?: (\S+))?/;

export const readGuestList: Reader = (context, { text, number: line }) => {
  if (text.startsWith('VMID NAME STATUS')) return { format: 'qm list', count: 1 };
  if (text.startsWith('VMID Status')) return { format: 'pct list', count: 1 };
  const vm = VM_ROW.exec(text);
  if (vm) {
    const [, id, name, status = '', memory, disk] = vm;
    const sizes = {
      memoryMib: context.paste.guests.get(Number(id))?.memoryMib ?? (Number(memory) || undefined),
      diskGib: Number(disk) || undefined,
    };
    addGuest(context, {
      line,
      id: Number(id),
      type: 'vm',
      name,
      isRunning: readGuestStatus(context, Number(id), status, line),
      seenOn: context.host,
      ...sizes,
    });
    return { format: 'qm list', count: 1 };
  }
  const [, id, status = '', lock, name] = CONTAINER_ROW.exec(text) ?? [];
  if (id === undefined) return undefined;
  addGuest(context, {
    line,
    id: Number(id),
    type: 'ct',
    lock,
    name,
    isRunning: readGuestStatus(context, Number(id), status, line),
    seenOn: context.host,
  });
  return { format: 'pct list', count: 1 };
};
