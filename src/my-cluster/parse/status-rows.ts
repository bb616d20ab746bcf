/** Parses outputs whose rows are self-contained: `pvesr status`, `pvesm status`, `qm list` and `pct list`. */

import { LIMITS } from '../limits.ts';
import { addFlaw, addGuest, addJob, type Reader } from './context.ts';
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

export const readStorageStatus: Reader = ({ paste: { storageStates }, host }, { text }) => {
  const read = { format: 'pvesm status', count: 1 } as const;
  if (text.startsWith('Name Type Status Total')) return read;
  const [, id, type = '', status] =
    /^([a-z][\w.-]*) ([a-z][\w-]*) (active|inactive|disabled) \d+ \d+ \d+ /i.exec(text) ?? [];
  if (id === undefined || storageStates.size > LIMITS.guests) return undefined;
  const state = storageStates.get(id) ?? { type, activeOn: new Set(), inactiveOn: new Set() };
  storageStates.set(id, state);
  if (status === 'inactive') state.inactiveOn.add(host);
  else state.inactiveOn.delete(host);
  if (status === 'active') state.activeOn.add(host);
  else state.activeOn.delete(host);
  return read;
};

const VM_ROW =
  /^(\d{3,9}) (\S+(?: \S+){0,3}?) (running|stopped|paused|suspended|prelaunch|io-error|internal-error|unknown) (\d+)(?: (\d+)[.,]\d+)?/;
const CONTAINER_ROW =
  /^(\d{3,9}) (running|stopped|unknown)(?: (backup|create|destroyed|disk|fstrim|migrate|mounted|rollback|snapshot|snapshot-delete)(?= ))?(?: (\S+))?/;

export const readGuestList: Reader = (context, { text, number: line }) => {
  if (text.startsWith('VMID NAME STATUS')) return { format: 'qm list', count: 1 };
  if (text.startsWith('VMID Status')) return { format: 'pct list', count: 1 };
  const vm = VM_ROW.exec(text);
  if (vm) {
    const [, id, name, status, memory, disk] = vm;
    // The VM has halted for a reason that the list does not show.
    if (status?.endsWith('-error')) addFlaw(context, { kind: 'unclear', guest: Number(id), line, text });
    const sizes = { memoryMib: Number(memory) || undefined, diskGib: Number(disk) || undefined };
    addGuest(context, {
      line,
      id: Number(id),
      type: 'vm',
      name,
      isRunning: status !== 'stopped',
      seenOn: context.host,
      ...sizes,
    });
    return { format: 'qm list', count: 1 };
  }
  const [, id, status, lock, name] = CONTAINER_ROW.exec(text) ?? [];
  if (id === undefined) return undefined;
  addGuest(context, {
    line,
    id: Number(id),
    type: 'ct',
    lock,
    name,
    isRunning: status !== 'stopped',
    seenOn: context.host,
  });
  return { format: 'pct list', count: 1 };
};
