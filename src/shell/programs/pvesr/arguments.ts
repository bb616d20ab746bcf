/** Arguments, options and locking shared by the `pvesr` commands. */
import { clusterGuests } from '#simulator/guests/config.ts';
import { isWritable, lockErrorText } from '#simulator/pmxcfs/cluster-status.ts';
import { scheduleProblem } from '#simulator/replication/calendar.ts';
import { jobsOf } from '#simulator/replication/jobs.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import type { Process, ProgramRun } from '../../types.ts';

type HostContext = Pick<Process, 'ctx' | 'host'>;

const JOB_ID = /^(\d+)-(\d+)$/;

function validateJobId(id: string): string | undefined {
  const [, guest] = JOB_ID.exec(id) ?? [];
  if (guest === undefined) return `invalid format - invalid replication job id '${id}'`;
  const isReserved = Number(guest) < 100;
  return isReserved
    ? `invalid format - invalid replication job id '${id}' (guest IDs < 100 are reserved)`
    : undefined;
}

export const jobArgument = {
  name: 'id',
  type: 'string',
  refuse: validateJobId,
  candidates: ({ ctx, host }: HostContext) => jobsOf(ctx.world, host).map(({ id }) => id),
  description: "ID of the replication job: the guest's VMID, a hyphen and a job number, such as 100-0.",
} as const;

export const guestOption = {
  name: 'guest',
  type: 'integer',
  minimum: 100,
  maximum: 999_999_999,
  candidates: ({ ctx, host }: HostContext) => clusterGuests(ctx.world, host).map(({ vmid }) => vmid),
  description: 'List only the jobs of the guest with this VMID.',
} as const;

function validateRate(text: string): string | undefined {
  if (!/^\d+(\.\d+)?$/.test(text)) return `type check ('number') failed - got '${text}'`;
  return Number(text) < 1 ? 'value must have a minimum value of 1' : undefined;
}

/** Options that set the properties of a replication job. */
export const settingOptions: readonly OptionDeclaration[] = [
  { name: 'comment', type: 'string', maxLength: 4096, description: 'Free-text comment.' },
  { name: 'disable', type: 'boolean', description: 'Disable the job without deleting it.' },
  { name: 'rate', type: 'string', refuse: validateRate, description: 'Bandwidth limit in MB/s.' },
  {
    name: 'remove_job',
    type: 'string',
    refuse: enumValidator(['local', 'full']),
    description:
      'Mark the job for removal. The value local deletes its local snapshots, and full also deletes the copy on the target.',
  },
  {
    name: 'schedule',
    type: 'string',
    maxLength: 128,
    refuse: scheduleProblem,
    description: 'When the job runs, as a calendar event. The default, */15, is every 15 minutes.',
  },
  {
    name: 'source',
    type: 'string',
    description:
      'Node that the guest is replicated from. Proxmox VE sets this itself to detect that the guest has moved.',
  },
];

/**
 * Runs a change to replication.cfg once its lock is available.
 * @throws PveError without quorum
 */
export function* withReplicationLock(process: Process, act: () => void): ProgramRun {
  yield* waitForDelivery(process.ctx, process.host);
  if (!isWritable(process.ctx.world, process.host))
    fail(lockErrorText(process.ctx.world, process.host, 'file-replication_cfg'));
  act();
  return 0;
}
