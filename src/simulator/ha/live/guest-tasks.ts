/** Runs the guest actions of the local resource manager (LRM) as Proxmox VE tasks, like those of an administrator. */

import type { Context } from '../../kernel/types.ts';
import { releaseLocks } from '../../os/locks.ts';
import { endTask, logTask, startTask, workerPid } from '../../tasks/tasks.ts';
import type { Upid } from '../../tasks/types.ts';
import { parseUpid } from '../../tasks/upid.ts';
import type { ServiceGuest } from './service-guests.ts';
import type { HaWorld } from './types.ts';

const LRM = 'pve-ha-lrm';

/** The task that this host's LRM is running for a guest. */
export function currentTask(world: HaWorld, host: string, vmid: string): Upid | undefined {
  const workers = world.tasks[host] ?? [];
  return workers.find(({ upid, program }) => program.name === LRM && parseUpid(upid)?.id === vmid)?.upid;
}

/** The task type is a prefix plus the action, as in `qmstart`. The only exception is `qmigrate`. */
function typeOf({ task }: ServiceGuest['kind'], what: string): string {
  return task === 'qm' && what === 'migrate' ? 'qmigrate' : `${task}${what}`;
}

/** Starts a task for a guest. Returns the running one if there is one, because actions are polled until they end. */
export function beginGuestTask<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  { kind, vmid }: ServiceGuest,
  what: 'start' | 'stop' | 'shutdown' | 'migrate',
): Upid {
  const current = currentTask(ctx.world, host, vmid);
  if (current !== undefined) return current;
  const pid = ctx.world.ha.hosts[host]?.lrm?.pid ?? 0;
  const program = { name: LRM, pid, isForeground: false };
  const upid = startTask(ctx, host, { type: typeOf(kind, what), id: vmid, program });
  logTask(ctx, host, upid, 'task started by HA resource agent');
  return upid;
}

/** Whether the LRM's current task for this guest does `what`. */
export function isTaskFor(world: HaWorld, host: string, vmid: string, what: 'start' | 'migrate'): boolean {
  return parseUpid(currentTask(world, host, vmid) ?? '')?.type.endsWith(what) === true;
}

/** Releases the locks of the guest's task as soon as its work is done. The task itself ends at the LRM's next poll. */
export function releaseTaskLocks(world: HaWorld, host: string, vmid: string): void {
  const upid = currentTask(world, host, vmid);
  if (upid !== undefined) releaseLocks(world, host, workerPid(upid));
}

/** Ends the task of a guest, if there is one, with `OK` or its error. */
export function endGuestTask<W extends HaWorld>(
  ctx: Context<W>,
  host: string,
  { vmid }: ServiceGuest,
  status: string,
): void {
  const upid = currentTask(ctx.world, host, vmid);
  if (upid !== undefined) endTask(ctx, host, upid, status);
}
