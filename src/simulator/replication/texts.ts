/** The error messages of failed calls between nodes, as they appear in a job's state and log. */
import { sshCommand } from '../pmxcfs/ssh-command.ts';
import { replicationTraffic } from './traffic.ts';
import type { ReplicationRun, ReplicationWorld, Transfer } from './types.ts';
import { snapshotName } from './volumes.ts';

/** The error of a failed `pvesr prepare-local-job` call. `lastSyncS` is in seconds since 1970. */
export function prepareFailure(
  world: ReplicationWorld,
  run: ReplicationRun,
  scanned: readonly string[],
  lastSyncS: number,
): string {
  const { host, job, volumes } = run;
  const address = job.removal === undefined ? replicationTraffic(world, run).address : undefined;
  const args = [
    `pvesr prepare-local-job ${job.id}`,
    ...(scanned.length > 0 ? [`--scan ${scanned.join(',')}`] : []),
    ...volumes,
    `--last_sync ${lastSyncS}`,
  ];
  return `command '${sshCommand(world, host, job.target, address)} -- ${args.join(' ')}' failed: exit code 255`;
}

/** The error of a replication run's failed volume transfer. */
export function exportFailure(
  world: ReplicationWorld,
  run: ReplicationRun,
  { volume, base, dedicatedAddress }: Transfer,
  exitCode?: number,
): string {
  const { host, job, startedAtS } = run;
  const snapshot = `-with-snapshots 1 -snapshot ${snapshotName(job, startedAtS)}`;
  const from = base === undefined ? '' : ` -base ${base}`;
  return pipelineFailure(world, host, job.target, volume, {
    dedicatedAddress,
    exitCode,
    traffic: replicationTraffic(world, run),
    out: `${snapshot}${from}`,
    into: `${snapshot} -allow-rename 0${from}`,
  });
}

/** The error of a failed `pvesm export | ssh pvesm import` pipeline, which quotes the whole command. */
export function pipelineFailure(
  world: ReplicationWorld,
  host: string,
  target: string,
  volume: string,
  options: {
    readonly format?: string;
    readonly out: string;
    readonly into: string;
    readonly dedicatedAddress?: string;
    readonly exitCode: number | undefined;
    readonly traffic: ReturnType<typeof replicationTraffic>;
  },
): string {
  const { format = 'zfs', exitCode = 255, traffic } = options;
  const input = traffic.isInsecure ? `tcp://${traffic.network ?? traffic.address}` : '-';
  const ssh = sshCommand(world, host, target, options.dedicatedAddress);
  const receiver = `${ssh} -- pvesm import ${volume} ${format} ${input} ${options.into}`;
  const command = traffic.isInsecure
    ? `failed to run insecure migration: command '${receiver}'`
    : `command 'set -o pipefail && pvesm export ${volume} ${format} - ${options.out} | ${receiver}'`;
  return `${command} failed: exit code ${exitCode}`;
}

export function noCommonBaseError(jobId: string, volumes: readonly string[]): string {
  return (
    `No common base snapshot on volume(s) ${volumes.join(',')}\nPlease remove the problematic volume(s) from the ` +
    `replication target or delete and re-create the whole job ${jobId}`
  );
}
