/** A host's process table: init, services and their workers, login shells, background jobs, tasks and VMs. */

import { residentVms } from '#simulator/guests/host-memory.ts';
import { locksOf } from '#simulator/os/locks.ts';
import type { UnitState } from '#simulator/os/types.ts';
import { unitDefinition } from '#simulator/os/unit-table.ts';
import { unitState } from '#simulator/os/units.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { sshProcessesOf } from '#simulator/replication/run-state.ts';
import { parseUpid } from '#simulator/tasks/upid.ts';
import { isRequestSession } from '../../requests.ts';
import type { Process } from '../../types.ts';
import { processName, unitFacts } from '../systemd/unit-facts.ts';
import { unitUsage } from '../systemd/unit-usage.ts';

export interface ProcessView {
  readonly pid: number;
  readonly parentPid: number;
  readonly user: string;
  /** The controlling terminal, such as `pts/0`, or `?` if there is none. */
  readonly terminal: string;
  readonly startedAtMs: number;
  /** Name as `ps -C` and `pgrep` compare it. */
  readonly name: string;
  readonly command: string;
  readonly cpuMs: number;
  readonly residentBytes: number;
  /** The STAT code, such as `Ss` or `R+`: the state, plus flags for session leader and foreground. */
  readonly state: string;
  /** The unit whose main process this is. */
  readonly unit?: string;
}

const KIB = 1024;
const BASH_BYTES = 5120 * KIB;
const TOOL_BYTES = 4096 * KIB;
/** Memory of a Perl process that has loaded the Proxmox VE libraries. */
const WORKER_BYTES = 128 * 1024 * KIB;
/** The kernel's clock tick for process start times, and its maximum length of a process name. */
const TICK_MS = 10;
const NAME_LENGTH = 15;
const INIT_BYTES = 14_336 * KIB;
const INIT_CPU_MS = 1500;
/** A worker's memory as a share of its service's main process. */
const WORKER_SHARE = 0.8;
/** The users of services that drop root privileges. */
const USERS: Readonly<Record<string, string>> = {
  chrony: '_chrony',
  pveproxy: 'www-data',
  spiceproxy: 'www-data',
  'corosync-qnetd': 'coroqnetd',
};

const common = { parentPid: 1, user: 'root', terminal: '?' } as const;

function initProcess({ ctx, host }: Process): ProcessView {
  const startedAtMs = ctx.world.os[host]?.upSinceMs ?? 0;
  return {
    ...common,
    pid: 1,
    parentPid: 0,
    startedAtMs,
    name: 'systemd',
    command: '/sbin/init',
    cpuMs: INIT_CPU_MS,
    residentBytes: INIT_BYTES,
    state: 'Ss',
  };
}

/** The PIDs of a service's workers, which directly follow the main PID. */
export function workerPids(state: UnitState): number[] {
  const { pid } = state;
  const count = unitDefinition(state.name)?.workers ?? 0;
  return pid === undefined ? [] : Array.from({ length: count }, (_, index) => pid + 1 + index);
}

function serviceProcesses(process: Process, unit: UnitState): ProcessView[] {
  if (unit.pid === undefined) return [];
  const usage = unitUsage(process.ctx.world, process.host, unit);
  const main: ProcessView = {
    ...common,
    pid: unit.pid,
    user: USERS[unit.name] ?? 'root',
    startedAtMs: unit.sinceMs,
    name: processName(unit.name),
    command: unitFacts(unit.name).command,
    cpuMs: usage.cpuMs,
    residentBytes: usage.memoryBytes,
    state: unitFacts(unit.name).tasks > 1 ? 'Ssl' : 'Ss',
    unit: unit.name,
  };
  const workers = workerPids(unit).map((pid): ProcessView => {
    const { unit: _, ...rest } = main;
    const name = `${main.name} worker`;
    const residentBytes = Math.floor(main.residentBytes * WORKER_SHARE);
    return { ...rest, pid, parentPid: main.pid, name, command: name, cpuMs: 0, residentBytes, state: 'S' };
  });
  return [main, ...workers];
}

/** Returns the process of a pmxcfs that was started by hand and so belongs to no service, if there is one. */
function manualPmxcfs(process: Process): ProcessView[] {
  const running = runningPmxcfs(process.ctx.world, process.host)?.process;
  const state = unitState(process.ctx.world, process.host, 'pve-cluster');
  if (!running || !state || state.pid === running.pid) return [];
  const command = running.isForcedLocal ? 'pmxcfs -l' : 'pmxcfs';
  return serviceProcesses(process, { ...state, pid: running.pid, sinceMs: running.startedAtMs }).map(
    ({ unit: _, ...view }) => ({ ...view, command }),
  );
}

/** Login shells on this host, in the order of their terminals. */
export function loginsOf({ ctx, host }: Process) {
  return Object.values(ctx.world.shell.sessions)
    .filter(
      (session) =>
        session.mode !== 'closed' &&
        !session.isUnused &&
        session.host === host &&
        !isRequestSession(session.id),
    )
    .map((session, index) => ({ session, terminal: `pts/${index}` }));
}

function shellProcesses(process: Process): ProcessView[] {
  const startedAtMs = process.ctx.world.os[process.host]?.upSinceMs ?? 0;
  return loginsOf(process).map(({ session, terminal }) => ({
    ...common,
    terminal,
    pid: session.pid,
    startedAtMs,
    name: 'bash',
    command: '-bash',
    cpuMs: 20,
    residentBytes: BASH_BYTES,
    state: 'Ss',
  }));
}

function ownTerminal(process: Process): string {
  return loginsOf(process).find(({ session }) => session.id === process.session.id)?.terminal ?? '?';
}

/** The running `zfs send` and `zfs receive` commands, also of replication, with its `ssh`, and of migration. */
function transferProcesses({ ctx, host }: Process): ProcessView[] {
  const byPid = new Map<number, ProcessView>();
  for (const { pid, command, sinceMs } of [...locksOf(ctx.world, host), ...sshProcessesOf(ctx.world, host)]) {
    if (command === undefined) continue;
    const usage = { cpuMs: 0, residentBytes: TOOL_BYTES, state: 'S' };
    const name = command.startsWith('/usr/bin/ssh ') ? 'ssh' : 'zfs';
    byPid.set(pid, { ...common, ...usage, pid, startedAtMs: sinceMs, name, command });
  }
  return [...byPid.values()];
}

/** The terminal's jobs, without the stages of their pipelines that are listed as transfers. */
function jobProcesses(process: Process): ProcessView[] {
  if (process.host !== process.session.host) return [];
  const terminal = ownTerminal(process);
  const transfers = transferProcesses(process);
  const isOther = (stage: string) => !transfers.some(({ command }) => stage.startsWith(command));
  const jobs = process
    .jobs()
    .map((job) => ({ ...job, source: job.source.split(' | ').filter(isOther).join(' | ') }));
  return jobs
    .filter(({ source }) => source !== '')
    .map(({ pid, source, isStopped }) => ({
      ...common,
      terminal,
      pid,
      parentPid: process.session.pid,
      startedAtMs: process.ctx.nowMs,
      name: source.split(/\s/)[0]?.split('/').at(-1) ?? source,
      command: source,
      cpuMs: 0,
      residentBytes: TOOL_BYTES,
      state: isStopped ? 'T' : 'S',
    }));
}

/** Returns the worker processes of running Proxmox VE tasks. Each is named after its task id (UPID). */
function taskProcesses({ ctx, host }: Process): ProcessView[] {
  return (ctx.world.tasks[host] ?? []).map(({ upid, program }) => {
    const { pid = 0, startTicks = 0 } = parseUpid(upid) ?? {};
    return {
      ...common,
      pid,
      parentPid: program.pid,
      startedAtMs: (ctx.world.os[host]?.upSinceMs ?? 0) + startTicks * TICK_MS,
      name: `task ${upid}`.slice(0, NAME_LENGTH),
      command: `task ${upid}`,
      cpuMs: 0,
      residentBytes: WORKER_BYTES,
      state: 'Ss',
    };
  });
}

function vmProcesses({ ctx, host }: Process): ProcessView[] {
  return residentVms(ctx.world, host).map(({ guest: { pid, vmid, startedAtMs }, config, bytes }) => ({
    ...common,
    pid,
    startedAtMs,
    name: 'kvm',
    command: `/usr/bin/kvm -id ${vmid} -name ${config.name ?? `vm${vmid}`},debug-threads=on -pidfile /var/run/qemu-server/${vmid}.pid`,
    cpuMs: 0,
    residentBytes: bytes,
    state: 'Sl',
  }));
}

/** All processes on the caller's host, sorted by PID, with the calling program last. */
export function processTable(process: Process, command: string): ProcessView[] {
  const os = process.ctx.world.os[process.host];
  const own: ProcessView = {
    ...common,
    terminal: ownTerminal(process),
    pid: os?.nextPid ?? 0,
    parentPid: process.session.pid,
    startedAtMs: process.ctx.nowMs,
    name: command.split(' ')[0] ?? command,
    command,
    cpuMs: 0,
    residentBytes: TOOL_BYTES,
    state: 'R+',
  };
  const services = Object.values(os?.units ?? {}).flatMap((unit) => serviceProcesses(process, unit));
  const others = [
    initProcess(process),
    ...services,
    ...manualPmxcfs(process),
    ...shellProcesses(process),
    ...jobProcesses(process),
    ...transferProcesses(process),
    ...taskProcesses(process),
    ...vmProcesses(process),
  ];
  return [...others.sort((a, b) => a.pid - b.pid), own];
}
