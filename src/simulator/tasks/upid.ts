/** Formats and parses UPIDs, the unique IDs of tasks. */
import type { Upid } from './types.ts';

/** The fields encoded in a UPID. */
export interface UpidFields {
  readonly node: string;
  readonly pid: number;
  /** Start of the worker since the host's boot, in hundredths of a second. */
  readonly startTicks: number;
  /** The start time in seconds since 1970. */
  readonly startedAtS: number;
  /** The task type, such as `qmstart` or `vzmigrate`. */
  readonly type: string;
  /** The task's subject, such as a VMID or pool name; empty if it has none. */
  readonly id: string;
  readonly user: string;
}

const UPID =
  /^UPID:([a-zA-Z0-9-]+):([0-9A-F]{8}):([0-9A-F]{8,9}):([0-9A-F]{8}):([^:\s]+):([^:\s]*):([^:\s]+):$/;
const TASKS = '/var/log/pve/tasks';

function hex(value: number): string {
  return value.toString(16).toUpperCase().padStart(8, '0');
}

/** Formats a UPID, with numbers in hexadecimal. */
export function formatUpid({ node, pid, startTicks, startedAtS, type, id, user }: UpidFields): Upid {
  return `UPID:${node}:${hex(pid)}:${hex(startTicks)}:${hex(startedAtS)}:${type}:${id}:${user}:`;
}

/** Parses a UPID; undefined if the text is malformed. */
export function parseUpid(text: string): UpidFields | undefined {
  const [, node, pid = '', ticks = '', started = '', type, id = '', user] = UPID.exec(text) ?? [];
  if (node === undefined || type === undefined || user === undefined) return undefined;
  const numbers = {
    pid: parseInt(pid, 16),
    startTicks: parseInt(ticks, 16),
    startedAtS: parseInt(started, 16),
  };
  return { node, ...numbers, type, id, user };
}

/** Path of a task's log. Logs are spread over directories named after the last hex digit of the start time. */
export function taskLogPath(upid: Upid): string {
  return `${TASKS}/${upid.split(':')[4]?.slice(-1) ?? '0'}/${upid}`;
}
