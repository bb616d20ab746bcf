/** Sends signals to jobs, services, VMs and task workers. */

import { residentVms } from '#simulator/guests/host-memory.ts';
import { endGuest } from '#simulator/guests/lifecycle.ts';
import { locksOf, releaseLocks } from '#simulator/os/locks.ts';
import type { HeldLock } from '#simulator/os/types.ts';
import { endUnit, killUnit } from '#simulator/os/units.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { stopPmxcfs } from '#simulator/pmxcfs/daemon.ts';
import { sshProcessesOf } from '#simulator/replication/run-state.ts';
import { loseTask } from '#simulator/tasks/tasks.ts';
import { parseUpid } from '#simulator/tasks/upid.ts';
import { NotSimulated } from '../not-simulated.ts';
import type { BackgroundJob } from '../types.ts';
import type { Coroutine } from './coroutine.ts';
import type { Job } from './jobs.ts';
import { printError, type Shell } from './shell.ts';

const SIGHUP = 1;
const SIGINT = 2;
const SIGKILL = 9;
const SIGTERM = 15;
const SIGCONT = 18;
const SIGSTOP = 19;

/** Jobs of this terminal that have not ended. */
export function runningJobs(shell: Shell): readonly BackgroundJob[] {
  return shell.runtime.jobs
    .of(shell.session.id)
    .filter(({ coroutine }) => coroutine.exitCode === undefined)
    .map(({ pid, source, coroutine }) => ({ pid, source, isStopped: coroutine.isStopped }));
}

/** Continues a stopped job. */
export function resumeJob(shell: Shell, job: Job, isForeground: boolean): void {
  for (const coroutine of shell.runtime.scheduler.family(job.coroutine)) {
    coroutine.isStopped = false;
    coroutine.isForeground = isForeground;
  }
}

function killCoroutine({ runtime: { scheduler, ctx } }: Shell, coroutine: Coroutine, signal: number): void {
  const family = scheduler.family(coroutine);
  for (const { task } of family) if (task && signal === SIGKILL) loseTask(ctx, task.host, task.upid);
  scheduler.kill(ctx, family, 128 + signal);
}

/** Sends a signal to a job. SIGSTOP stops it, SIGCONT continues it, 0 does nothing and any other signal ends it. */
export function killJob(shell: Shell, job: Job, signal: number): void {
  if (signal === SIGSTOP) job.coroutine.isStopped = true;
  else if (signal === SIGCONT) resumeJob(shell, job, false);
  else if (signal !== 0) killCoroutine(shell, job.coroutine, signal);
}

/** Signals the QEMU process with this id. False when no VM has it. */
function signalVm(
  { runtime: { ctx }, environment: { host, container } }: Shell,
  pid: number,
  signal: number,
): boolean {
  const vm = residentVms(ctx.world, host).find(({ guest }) => guest.pid === pid);
  if (!vm || container) return false;
  if ([SIGHUP, SIGINT, SIGKILL, SIGTERM].includes(signal)) endGuest(ctx, host, vm.guest.vmid, 'stop');
  else if (signal !== 0) throw new NotSimulated(`-${signal} for a VM`);
  return true;
}

/** Signals the worker of a task. False when no worker has this id. */
function signalWorker(shell: Shell, pid: number, signal: number): boolean {
  const { ctx, scheduler } = shell.runtime;
  const { host, container } = shell.environment;
  const worker = ctx.world.tasks[host]?.find(({ upid }) => parseUpid(upid)?.pid === pid);
  if (!worker || container) return false;
  if (signal === 0) return true;
  const owner = scheduler.all().find(({ task }) => task?.upid === worker.upid);
  if (!owner || ![SIGHUP, SIGINT, SIGKILL, SIGTERM].includes(signal))
    throw new NotSimulated(`-${signal} for this task`);
  killCoroutine(shell, owner, signal);
  return true;
}

/**
 * Signals a `zfs send` or `zfs receive`. It loses its locks, and ends when it notices that. A replication's `ssh` takes
 * its `zfs send` with it.
 */
function signalTransfer({ runtime: { ctx }, environment }: Shell, wanted: number, signal: number): boolean {
  const { host, container } = environment;
  const pid = sshProcessesOf(ctx.world, host).find((ssh) => ssh.pid === wanted)?.senderPid ?? wanted;
  const isTransfer = ({ command }: HeldLock) => command !== undefined;
  if (container || !locksOf(ctx.world, host).some((lock) => lock.pid === pid && isTransfer(lock)))
    return false;
  if ([SIGHUP, SIGINT, SIGKILL, SIGTERM].includes(signal)) releaseLocks(ctx.world, host, pid, isTransfer);
  else if (signal !== 0) throw new NotSimulated(`-${signal} for a transfer`);
  return true;
}

/** Signals the service, VM, transfer or task worker with this process ID. Returns false if there is none. */
function signalSystemProcess(shell: Shell, pid: number, signal: number): boolean {
  const { ctx } = shell.runtime;
  const { host } = shell.environment;
  if (signalVm(shell, pid, signal) || signalTransfer(shell, pid, signal)) return true;
  const unit = Object.values(ctx.world.os[host]?.units ?? {}).find((candidate) => candidate.pid === pid);
  if (!unit && runningPmxcfs(ctx.world, host)?.process.pid !== pid) return signalWorker(shell, pid, signal);
  if (signal === 0 || signal === SIGCONT) return true;
  if (![SIGINT, SIGTERM, SIGKILL].includes(signal))
    throw new NotSimulated(`-${signal === SIGSTOP ? 'STOP' : signal} for a service`);
  if (!unit) stopPmxcfs(ctx, host, signal !== SIGKILL);
  else (signal === SIGKILL ? killUnit : endUnit)(ctx, host, unit.name);
  return true;
}

/** Signals a job of this terminal or a service by its process id. False when no process has it. */
export function signalProcess(shell: Shell, pid: number, signal: number): boolean {
  const job = shell.runtime.jobs.of(shell.session.id).find((candidate) => candidate.pid === pid);
  if (!job || job.coroutine.exitCode !== undefined) return signalSystemProcess(shell, pid, signal);
  killJob(shell, job, signal);
  return true;
}

/** `kill PID`: like `signalSystemProcess`, but prints bash's error if there is no such process. */
export function killProcess(shell: Shell, pid: number, signal: number): boolean {
  const isThere = signalSystemProcess(shell, pid, signal);
  if (!isThere) printError(shell, `kill: (${pid}) - No such process`);
  return isThere;
}
