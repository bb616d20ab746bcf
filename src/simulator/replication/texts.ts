/** The error messages of failed calls between nodes, as they appear in a job's state and log. */
import { sshCommand } from '../pmxcfs/ssh-command.ts';
import { replicationTraffic, type Traffic } from './traffic.ts';
import type { ReplicationRun, ReplicationWorld, Transfer } from './types.ts';
import { snapshotName } from './volumes.ts';

/** The error of a failed `pvesr prepare-local-job` call. `lastSyncS` is in seconds since 1970. */
export function prepareFailure(
  world: ReplicationWorld,
  run: ReplicationRun,
  scanned: readonly string[],
  lastSyncS: number,
  exitCode = 255,
): string {
  const { host, job, volumes } = run;
  const address = job.removal === undefined ? replicationTraffic(world, run).address : undefined;
  const args = [
    `pvesr prepare-local-job ${job.id}`,
    ...(scanned.length > 0 ? [`--scan ${scanned.join(',')}`] : []),
    ...volumes,
    `--last_sync ${lastSyncS}`,
  ];
  return `command '${sshCommand(world, host, job.target, address)} -- ${args.join(' ')}' failed: exit code ${exitCode}`;
}

/** The `ssh` process that carries a volume to the target, as `ps` shows it. */
export function importCommand(
  world: ReplicationWorld,
  run: ReplicationRun,
  { volume, base }: Pick<Transfer, 'volume' | 'base'>,
): string {
  const traffic = replicationTraffic(world, run);
  const ssh = sshCommand(world, run.host, run.job.target, traffic.address).replaceAll("'", '');
  return `${ssh} -- pvesm import ${volume} zfs ${importInput(traffic)} ${streamOptions(run, base).into}`;
}

function streamOptions({ job, startedAtS }: ReplicationRun, base: string | undefined) {
  const snapshot = `-with-snapshots 1 -snapshot ${snapshotName(job, startedAtS)}`;
  const from = base === undefined ? '' : ` -base ${base}`;
  return { out: `${snapshot}${from}`, into: `${snapshot} -allow-rename 0${from}` };
}

function importInput({ isInsecure, network, address }: Traffic): string {
  return isInsecure ? `tcp://${network ?? address}` : '-';
}

/** The error of a replication run's failed volume transfer. */
export function exportFailure(
  world: ReplicationWorld,
  run: ReplicationRun,
  { volume, base, dedicatedAddress }: Transfer,
  exitCode?: number,
): string {
  return pipelineFailure(world, run.host, run.job.target, volume, {
    dedicatedAddress,
    exitCode,
    traffic: replicationTraffic(world, run),
    ...streamOptions(run, base),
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
    readonly traffic: Traffic;
  },
): string {
  const { format = 'zfs', exitCode = 255, traffic } = options;
  const ssh = sshCommand(world, host, target, options.dedicatedAddress);
  const receiver = `${ssh} -- pvesm import ${volume} ${format} ${importInput(traffic)} ${options.into}`;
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
