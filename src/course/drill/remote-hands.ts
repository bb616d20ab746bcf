/** Jobs for the technician in the server room: the only way to touch hardware in a drill. */
import type { ShellWorld } from '#shell/types.ts';
import type { Fault } from '#simulator/hardware/types.ts';
import type { Incident } from './incident.ts';

/** The duration of each job, which makes trying everything cost downtime. */
export const JOB_MS = 30_000;

export const JOBS = {
  power: ['check-power', 'power-on', 'power-off'],
  cable: ['plug', 'unplug'],
  disk: ['plug-disk', 'pull-disk'],
} as const;

export type Job = (typeof JOBS)[keyof typeof JOBS][number];

export interface HardwarePart {
  readonly kind: keyof typeof JOBS;
  readonly host: string;
  /** The network card or disk; empty for `power`. */
  readonly name: string;
}

export interface JobResult {
  readonly report:
    | 'is-on'
    | 'is-off'
    | 'switched-on'
    | 'switched-off'
    | 'dead'
    | 'was-loose'
    | 'was-seated'
    | 'pulled';
  readonly fault?: Fault;
}

/** Returns the technician's report on a job, and the fault input that the caller must apply, if any. */
export function doJob(
  { deadNode }: Pick<Incident, 'deadNode'>,
  world: Readonly<ShellWorld>,
  { host, name }: HardwarePart,
  job: Job,
): JobResult {
  const machine = world.hardware.hosts[host];
  const isOn = machine?.power === 'on';
  switch (job) {
    case 'check-power':
      return { report: isOn ? 'is-on' : 'is-off' };
    case 'power-on':
      if (deadNode === host) return { report: 'dead' };
      return isOn ? { report: 'is-on' } : { report: 'switched-on', fault: { kind: job, host } };
    case 'power-off':
      return isOn ? { report: 'switched-off', fault: { kind: job, host } } : { report: 'is-off' };
    case 'plug':
      if (machine?.nics.find((nic) => nic.name === name)?.cable === 'plugged')
        return { report: 'was-seated' };
      return { report: 'was-loose', fault: { kind: job, host, nic: name } };
    case 'unplug':
      return { report: 'pulled', fault: { kind: job, host, nic: name } };
    case 'plug-disk':
      if (!machine?.disks.find(({ device }) => device === name)?.isPulled) return { report: 'was-seated' };
      return { report: 'was-loose', fault: { kind: job, host, disk: name } };
    case 'pull-disk':
      return { report: 'pulled', fault: { kind: job, host, disk: name } };
  }
}
