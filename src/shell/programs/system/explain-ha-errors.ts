/** Finds the HA resources that are in the state `error`, and the failed task that put each there. */
import { managerStatusOrEmpty } from '#simulator/ha/live/files.ts';
import { guestOf } from '#simulator/ha/live/service-guests.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { tasksOf } from '#simulator/tasks/tasks.ts';
import { parseUpid } from '#simulator/tasks/upid.ts';
import type { ShellWorld } from '../../types.ts';

export interface HaError {
  readonly sid: string;
  readonly vmid: string;
  readonly action: 'start' | 'stop';
  readonly node: string;
  readonly atMs: number;
  /** The error message of HA's task. */
  readonly problem: string;
  /** The task that had locked the guest, if the problem is a lock and the task is known. */
  readonly blocker?: { readonly type: string; readonly isRunning: boolean };
}

/** The guest's other task that was running when the task `upid` failed. */
function blockerOf(world: ShellWorld, node: string, vmid: string, upid: string): HaError['blocker'] {
  const tasks = tasksOf(world, node);
  const atS = tasks.find((task) => task.upid === upid)?.endedAtS ?? 0;
  const other = tasks.findLast(
    ({ id, type, upid: own, startedAtS, endedAtS = Number.POSITIVE_INFINITY }) =>
      own !== upid &&
      // A backup of several guests has no id. The tasks `hastop` and `hastart` only pass on the request.
      (id === vmid ? !type.startsWith('ha') : type === 'vzdump' && id === '') &&
      startedAtS <= atS &&
      endedAtS > atS,
  );
  return other && { type: other.type, isRunning: other.endedAtS === undefined };
}

function errorOf(world: ShellWorld, sid: string): HaError | undefined {
  const { vmid } = guestOf(sid);
  const last = world.events.findLast(
    (event) =>
      isEventOfType(event, 'tasks.ended') &&
      event.data.program === 'pve-ha-lrm' &&
      parseUpid(event.data.upid)?.id === vmid,
  );
  // An error from an exercise's setup is the reader's to find.
  if (!isEventOfType(last, 'tasks.ended') || last.atMs < 0 || last.seq < (world.firstRunSeq ?? 0))
    return undefined;
  const { host: node = '', atMs, data } = last;
  const type = parseUpid(data.upid)?.type ?? '';
  if (data.status === 'OK' || type.endsWith('migrate')) return undefined;
  const blocker = /is locked|can't lock file/.test(data.status)
    ? blockerOf(world, node, vmid, data.upid)
    : undefined;
  const action = type.endsWith('start') ? 'start' : 'stop';
  return { sid, vmid, action, node, atMs, problem: data.status, ...(blocker ? { blocker } : {}) };
}

/** The resources that HA has given up on after a failed start or stop, as the quorate nodes see them. */
export function haErrorsOf(world: ShellWorld): readonly HaError[] {
  const host = Object.keys(world.pmxcfs.hosts).find((name) => isWritable(world, name));
  if (host === undefined) return [];
  return Object.entries(managerStatusOrEmpty(world, host).service_status).flatMap(([sid, status]) =>
    status?.state === 'error' ? (errorOf(world, sid) ?? []) : [],
  );
}
