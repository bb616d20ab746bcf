/** The technician's jobs that a recorded drill offers in addition to the standard ones for power, cables and disks. */
import type { Fault } from '#simulator/hardware/types.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';
import type { Exercise } from '../exercise/exercise.ts';
import { formatFault } from '../script/directives.ts';
import { JOBS } from './remote-hands.ts';

const IN_SERVER_ROOM: readonly string[] = Object.values(JOBS).flat();

function usualJobs({ hosts, networks }: ClusterSpec): Fault[] {
  return [
    { kind: 'heal' },
    ...hosts.map(({ name }): Fault => ({ kind: 'reset', host: name })),
    ...networks.flatMap(({ name }): Fault[] => [
      { kind: 'switch-on', switch: name },
      { kind: 'switch-off', switch: name },
      { kind: 'latency', network: name, ms: 0 },
    ]),
  ];
}

/** Returns decoys for a job: the same job on every disk, host or network. */
function lookalikes(job: Fault, { hosts, networks }: ClusterSpec): Fault[] {
  if ('disk' in job)
    return hosts.flatMap(({ name, disks = [] }) =>
      disks.map(({ device }) => ({ ...job, host: name, disk: device })),
    );
  if ('host' in job) return hosts.map(({ name }) => ({ ...job, host: name }));
  return 'network' in job ? networks.map(({ name }) => ({ ...job, network: name })) : [];
}

/** Returns the jobs that the solution needs, mixed with decoys and sorted so that the order gives no hint. */
export function otherJobs({ steps }: Exercise, cluster: ClusterSpec): readonly Fault[] {
  const needed = steps
    .flatMap(({ buttons, solution }) => [...buttons, ...solution])
    .flatMap((one) => ('fault' in one && !IN_SERVER_ROOM.includes(one.fault.kind) ? [one.fault] : []));
  const jobs = [...usualJobs(cluster), ...needed.flatMap((job) => [job, ...lookalikes(job, cluster)])];
  return [...new Map(jobs.map((job) => [formatFault(job), job]))]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([, job]) => job);
}
