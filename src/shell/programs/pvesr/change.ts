/** `pvesr create-local-job`, `update`, `enable`, `disable`, `delete`. */
import { findGuest } from '#simulator/guests/config.ts';
import { findJob, jobsOf, writeJobs } from '#simulator/replication/jobs.ts';
import type { ReplicationJob } from '#simulator/replication/types.ts';
import { replicatedVolumes } from '#simulator/replication/volumes.ts';
import { splitList } from '#simulator/settings/values.ts';
import { clusterNodes, validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import { type CommandDeclaration, deleteOption } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import type { Process } from '../../types.ts';
import { jobArgument, settingOptions, withReplicationLock } from './arguments.ts';

type Settings = Readonly<Record<string, string>>;

/** Returns the job with these settings applied. An empty string clears a setting. */
function withSettings(job: ReplicationJob, settings: Settings): ReplicationJob {
  const { comment, disable, rate, remove_job: removal, schedule, source } = settings;
  return {
    ...job,
    ...(comment === undefined ? {} : { comment }),
    ...(rate === undefined ? {} : { rate }),
    ...(schedule === undefined ? {} : { schedule }),
    ...(source === undefined ? {} : { source }),
    ...(removal === 'local' || removal === 'full' ? { removal } : {}),
    ...(disable === undefined ? {} : { isDisabled: disable === '1' }),
  };
}

function checkNew({ ctx, host }: Process, id: string, guest: string, target: string): void {
  const file = findGuest(ctx.world, host, guest) ?? fail(`Guest '${guest}' does not exist.`);
  if (!clusterNodes({ ctx, host }).includes(target)) fail(`Target '${target}' does not exist.`);
  if (file.node === target) fail('Source and target must not be identical');
  const volumes = replicatedVolumes(ctx.world, file.node, file);
  if ('problem' in volumes) fail(volumes.problem);
  else if (volumes.length === 0) fail('No replicatable volumes found');
  const jobs = jobsOf(ctx.world, host);
  if (jobs.some((job) => job.id === id)) fail(`replication job '${id}' already exists`);
  if (jobs.some((job) => job.guest === guest && job.target === target)) {
    fail(`replication job for guest '${guest}' to target 'local/${target}' already exists`);
  }
}

function create(process: Process, id: string, target: string, settings: Settings): void {
  const { ctx, host } = process;
  const [guest = ''] = id.split('-');
  checkNew(process, id, guest, target);
  const source = findGuest(ctx.world, host, guest)?.node ?? host;
  const job = withSettings({ id, guest, target, isDisabled: false, source }, settings);
  writeJobs(ctx, host, [...jobsOf(ctx.world, host), job]);
}

/** Settings that `--delete` may name. */
const REMOVABLE = ['comment', 'disable', 'rate', 'remove_job', 'schedule', 'source'];

function without(job: ReplicationJob, names: readonly string[]): ReplicationJob {
  const wrong = names.find((name) => !REMOVABLE.includes(name));
  if (wrong !== undefined) fail(`unable to delete fixed option '${wrong}'`);
  const { comment, rate, schedule, source, removal, isDisabled, ...kept } = job;
  return {
    ...kept,
    isDisabled: isDisabled && !names.includes('disable'),
    ...(comment === undefined || names.includes('comment') ? {} : { comment }),
    ...(rate === undefined || names.includes('rate') ? {} : { rate }),
    ...(schedule === undefined || names.includes('schedule') ? {} : { schedule }),
    ...(source === undefined || names.includes('source') ? {} : { source }),
    ...(removal === undefined || names.includes('remove_job') ? {} : { removal }),
  };
}

function replace({ ctx, host }: Process, id: string, change: (job: ReplicationJob) => ReplicationJob): void {
  const job = findJob(ctx.world, host, id) ?? fail(`no such job '${id}'`);
  const next = change(job);
  writeJobs(
    ctx,
    host,
    jobsOf(ctx.world, host).map((other) => (other === job ? next : other)),
  );
}

function update(process: Process, id: string, settings: Settings): void {
  const names = splitList(settings.delete);
  replace(process, id, (job) => withSettings(without(job, names), settings));
}

function remove(process: Process, id: string, { force, keep }: Settings): void {
  const { ctx, host } = process;
  const job = findJob(ctx.world, host, id) ?? fail(`no such job '${id}'`);
  if (force === '1') {
    writeJobs(
      ctx,
      host,
      jobsOf(ctx.world, host).filter((other) => other !== job),
    );
    return;
  }
  process.err('Replication job removal is a background task and will take some time.\n');
  replace(process, id, (old) => ({ ...old, removal: keep === '1' ? 'local' : 'full' }));
}

function switchCommand(word: 'enable' | 'disable'): CommandDeclaration {
  return {
    words: [word],
    implementedBy: 'PVE::CLI::pvesr',
    arguments: [jobArgument],
    options: [],
    description:
      word === 'enable'
        ? 'Enable a disabled replication job.'
        : 'Disable a replication job without deleting it.',
    run: (process, { text }) =>
      catchPveError(process, () =>
        withReplicationLock(process, () =>
          replace(process, text.id ?? '', (job) => ({ ...job, isDisabled: word === 'disable' })),
        ),
      ),
  };
}

export const changeCommands: readonly CommandDeclaration[] = [
  {
    words: ['create-local-job'],
    implementedBy: 'PVE::API2::ReplicationConfig',
    arguments: [
      { ...jobArgument, candidates: () => [] },
      {
        name: 'target',
        type: 'string',
        refuse: validateNodeName,
        candidates: (process) => clusterNodes(process).filter((name) => name !== process.host),
        description: "Node to replicate the guest's volumes to.",
      },
    ],
    options: settingOptions,
    description: "Create a job that regularly replicates a guest's volumes to another node.",
    run: (process, { text: { id = '', target = '', ...settings } }) =>
      catchPveError(process, () => withReplicationLock(process, () => create(process, id, target, settings))),
  },
  {
    words: ['delete'],
    implementedBy: 'PVE::API2::ReplicationConfig',
    arguments: [jobArgument],
    options: [
      {
        name: 'force',
        type: 'boolean',
        description:
          'Remove the job from the configuration at once, leaving its snapshots and replicated volumes behind.',
      },
      { name: 'keep', type: 'boolean', description: 'Keep the replicated volumes on the target node.' },
    ],
    description: 'Mark a replication job for removal. The scheduler then cleans up and deletes it.',
    run: (process, { text }) =>
      catchPveError(process, () => withReplicationLock(process, () => remove(process, text.id ?? '', text))),
  },
  {
    words: ['update'],
    implementedBy: 'PVE::API2::ReplicationConfig',
    arguments: [jobArgument],
    options: [...settingOptions, deleteOption],
    description: 'Change the settings of a replication job.',
    run: (process, { text }) =>
      catchPveError(process, () => withReplicationLock(process, () => update(process, text.id ?? '', text))),
  },
  switchCommand('disable'),
  switchCommand('enable'),
];
