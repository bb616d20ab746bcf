/** `pvesh create /cluster/backup`: adds a job to `jobs.cfg`. The simulator does not run it. */
import { formatSections, readSections } from '#simulator/pmxcfs/section-config.ts';
import { scheduleProblem } from '#simulator/replication/calendar.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { readFile, writeFile } from '../../files.ts';
import { expandNames, NotSimulated } from '../../not-simulated.ts';
import { underClusterLock } from '../../pve-cli/cluster-lock.ts';
import { type CommandDeclaration, enumValidator, type Parameters } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { strerror } from '../../strerror.ts';
import type { Process } from '../../types.ts';

const PATH = '/etc/pve/jobs.cfg';

const UNSIMULATED = `bwlimit comment dow dumpdir enabled exclude exclude-path fleecing ionice lockwait mailnotification mailto
  maxfiles mode node notes-template notification-mode pbs-change-detection-mode performance pigz pool protected prune-backups
  quiet remove repeat-missed script starttime stdexcludes stop stopwait tmpdir zstd`;

function save(process: Process, { text: { id, schedule, ...settings } }: Parameters): void {
  if (
    id === undefined ||
    schedule === undefined ||
    (settings.vmid === undefined) === (settings.all === undefined)
  )
    throw new NotSimulated('a backup job without --id, --schedule and either --vmid or --all');
  const file = readFile(process, PATH);
  const jobs = readSections(file.ok ? file.value : '');
  if (jobs.some((job) => job.id === id)) fail(`Job '${id}' already exists`);
  const sorted = Object.entries({ ...settings, enabled: '1' }).sort();
  const job = { type: 'vzdump', id, properties: { schedule, ...Object.fromEntries(sorted) } };
  const written = writeFile(process, PATH, formatSections([...jobs, job]));
  if (!written.ok) fail(`unable to open file '${PATH}' - ${strerror(written.errno)}`);
}

export const createBackupJob: CommandDeclaration = {
  words: ['backup-job'],
  implementedBy: 'PVE::API2::Backup',
  arguments: [],
  options: [
    { name: 'all', type: 'boolean', description: 'Back up all guests.' },
    {
      name: 'compress',
      type: 'string',
      refuse: enumValidator(['0', '1', 'gzip', 'lzo', 'zstd']),
      description: 'Compress the backups with zstd, gzip or lzo; 0 does not compress.',
    },
    { name: 'id', type: 'string', description: 'ID of the backup job.' },
    {
      name: 'schedule',
      type: 'string',
      maxLength: 128,
      refuse: scheduleProblem,
      description: 'When the job runs, as a calendar event such as 21:00 or sat 02:00.',
    },
    { name: 'storage', type: 'string', description: 'Storage to write the backups to.' },
    { name: 'vmid', type: 'string', description: 'VMIDs of the guests to back up, separated by commas.' },
    ...expandNames(UNSIMULATED).map((name) => unsimulatedOption(name)),
  ],
  description: 'Create a scheduled backup job. The simulator stores the job but does not run it.',
  *run(process, parameters) {
    yield* waitForDelivery(process.ctx, process.host);
    return underClusterLock(process, 'file-jobs_cfg', undefined, () => save(process, parameters));
  },
};
