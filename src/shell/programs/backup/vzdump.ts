/** `vzdump`: backups of guests. */

import { clusterGuests } from '#simulator/guests/config.ts';
import { BACKUP_LOCK } from '#simulator/guests/locks.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { parseLimit } from '#simulator/storage/bandwidth.ts';
import { basePath } from '#simulator/storage/directory/volumes.ts';
import type { Storage } from '#simulator/storage/types.ts';
import { isTaskRunning } from '#simulator/tasks/tasks.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { expandNames } from '../../not-simulated.ts';
import { type CommandDeclaration, enumValidator, type Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { holdLock, type LockTexts } from '../../pve-cli/file-lock.ts';
import { singleCommandProgram, type ToolProgram } from '../../pve-cli/tool.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { bwlimitOption } from '../guest/bandwidth.ts';
import { requireStorage, storageArgument } from '../pvesm/arguments.ts';
import { type BackupOptions, backUpGuest } from './guest-backup.ts';
import type { Mode } from './job.ts';
import { keepsAll, type Retention, readRetention, validateRetention } from './retention.ts';

const MODES: readonly Mode[] = ['snapshot', 'stop', 'suspend'];
const EXTENSIONS: Readonly<Record<string, string>> = {
  0: '',
  1: '.lzo',
  gzip: '.gz',
  lzo: '.lzo',
  zstd: '.zst',
};

function globalLockTexts(waitS: number): LockTexts {
  const error = `can't acquire lock '${BACKUP_LOCK.name}' ${waitS === 0 ? '(wait = 0)' : '- got timeout'}`;
  const waiting = {
    blocked: 'INFO: trying to get global lock - waiting...',
    acquired: 'INFO: got global lock',
  };
  return { lines: { ...(waitS === 0 ? {} : waiting), timeout: `ERROR: ${error}` }, error };
}

/**
 * Looks up the target storage.
 * @throws PveError if it cannot hold backups
 */
function dumpStorage(process: Process, id: string): Storage {
  const storage = requireStorage(process, id);
  if (!storage.content.includes('backup')) fail(`can't use storage '${id}' for backups - wrong content type`);
  return storage.type === 'dir' ? storage : fail(`backups on storage '${id}': not simulated yet`);
}

/** The retention policy from the command line, or else the storage; undefined to keep everything. */
function retentionOf({ text }: Parameters, { properties }: Storage): Retention | undefined {
  const retention = readRetention(text['prune-backups'] ?? properties['prune-backups'] ?? 'keep-all=1');
  return keepsAll(retention) ? undefined : retention;
}

function backupOptionsOf(
  worker: Process,
  parameters: Parameters,
  task: Pick<BackupOptions, 'isKilled' | 'syslog'>,
): BackupOptions {
  const { text } = parameters;
  const storage = dumpStorage(worker, text.storage ?? 'local');
  const retention = retentionOf(parameters, storage);
  return {
    mode: MODES.find((mode) => mode === text.mode) ?? 'snapshot',
    directory: `${basePath(storage)}/dump`,
    ending: EXTENSIONS[text.compress ?? '0'] ?? '',
    storage,
    ...(retention === undefined ? {} : { retention }),
    isRemoving: text.remove !== '0',
    limit: parseLimit(text.bwlimit),
    lockWaitS: text.lockwait === undefined ? BACKUP_LOCK.timeoutS : Number(text.lockwait) * 60,
    ...task,
  };
}

/** The selected guests, split into those on this node and those on others. */
interface GuestSelection {
  readonly here: readonly string[];
  readonly elsewhere: readonly string[];
}

function requireVmidsOrAll({ text, rest }: Parameters): void {
  const isAll = text.all === '1';
  if (rest.length === 0 && !isAll) failParameter('vmid', 'property is missing');
  if (rest.length > 0 && isAll) failParameter('all', "option conflicts with option 'vmid'");
}

function wantedGuests({ ctx, host }: Process, { text, rest }: Parameters): GuestSelection {
  const guests = clusterGuests(ctx.world, host);
  const others = new Set(guests.filter(({ node }) => node !== host).map(({ vmid }) => vmid));
  const wanted = text.all === '1' ? guests.map(({ vmid }) => vmid) : rest;
  return {
    here: wanted.filter((vmid) => !others.has(vmid)),
    elsewhere: wanted.filter((vmid) => others.has(vmid)),
  };
}

function* backUpAll(
  worker: Process,
  { here, elsewhere }: GuestSelection,
  options: BackupOptions,
): ProgramRun {
  const announce = (line: string): void => {
    worker.out(`INFO: ${line}\n`);
    options.syslog(line, 'INFO');
  };
  yield* holdLock(
    worker,
    { ...BACKUP_LOCK, timeoutS: options.lockWaitS },
    globalLockTexts(options.lockWaitS),
  );
  announce(`starting new backup job: vzdump ${worker.args.join(' ')}`);
  if (elsewhere.length > 0) worker.out(`INFO: skip external VMs: ${elsewhere.join(', ')}\n`);
  let failed = 0;
  for (const vmid of here) failed += yield* backUpGuest(worker, vmid, options);
  announce(`Backup job finished ${failed > 0 ? 'with errors' : 'successfully'}`);
  const os = worker.ctx.world.os[worker.host];
  if (isPveAtLeast(os, '8.1')) worker.out('INFO: notified via target `mail-to-root`\n');
  return failed > 0 ? fail('job errors') : 0;
}

function* run(process: Process, parameters: Parameters): ProgramRun {
  requireVmidsOrAll(parameters);
  yield* waitForDelivery(process.ctx, process.host);
  const wanted = wantedGuests(process, parameters);
  if (wanted.here.length === 0 && parameters.text.all !== '1') return 0;
  const [only = ''] = wanted.here.length === 1 ? wanted.here : [];
  const task = { tool: 'vzdump', type: 'vzdump', id: only };
  let upid = '';
  const begunTask = (begun: string) => {
    upid = begun;
    process.begunTask?.(upid);
  };
  const isKilled = () => !isTaskRunning(process.ctx.world, process.host, upid);
  const syslog: BackupOptions['syslog'] = (line, level) => {
    const entry = {
      upid,
      program: task.tool,
      text: `${level}: ${line.trimEnd()}`,
      isError: level === 'ERROR',
    };
    process.ctx.emit('tasks.logged', entry, process.host);
  };
  return yield* runAsTask({ ...process, begunTask }, task, (worker) =>
    backUpAll(worker, wanted, backupOptionsOf(worker, parameters, { isKilled, syslog })),
  );
}

const unsimulatedOptions = [
  ...expandNames(`dumpdir exclude exclude-path fleecing ionice job-id mailnotification mailto node
    notes-template notification-mode pbs-change-detection-mode performance pigz pool script stopwait tmpdir zstd`).map(
    (name) => unsimulatedOption(name),
  ),
  ...expandNames('protected quiet stdexcludes stdout stop').map((name) => unsimulatedOption(name, 'boolean')),
];

const command: CommandDeclaration = {
  words: [],
  implementedBy: 'PVE::API2::VZDump',
  arguments: [
    {
      name: 'vmid',
      type: 'string',
      isRest: true,
      isList: true,
      isOptional: true,
      candidates: ({ ctx, host }) =>
        clusterGuests(ctx.world, host).flatMap(({ vmid, node }) => (node === host ? [vmid] : [])),
      description: 'VMIDs of the guests to back up. Guests on other nodes are skipped.',
    },
  ],
  options: [
    { name: 'all', type: 'boolean', description: 'Back up all guests on this node.' },
    { ...bwlimitOption, description: 'Bandwidth limit in KiB/s. The default, 0, means unlimited.' },
    {
      name: 'compress',
      type: 'string',
      refuse: enumValidator(['0', '1', 'gzip', 'lzo', 'zstd']),
      description: 'Compress the backup with zstd, gzip or lzo. The default, 0, does not compress.',
    },
    {
      name: 'lockwait',
      type: 'integer',
      minimum: 0,
      description: 'Minutes to wait for another backup job on this node. Default: 180.',
    },
    {
      name: 'mode',
      type: 'string',
      refuse: enumValidator(MODES),
      description:
        'Backup mode: snapshot (the default) keeps the guest running, suspend pauses it, stop shuts it down.',
    },
    {
      name: 'prune-backups',
      type: 'string',
      refuse: validateRetention,
      description: 'Retention rules, such as keep-last=3, to use instead of those of the storage.',
    },
    {
      name: 'remove',
      type: 'boolean',
      description: 'Delete older backups according to the retention rules. This is on by default.',
    },
    { ...storageArgument, description: 'Storage to write the backups to. Default: local.' },
    ...unsimulatedOptions,
  ],
  description: 'Back up VMs and containers.',
  run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
};

export const vzdump: ToolProgram = singleCommandProgram('vzdump', command, {
  availability: { role: 'pve' },
  summary: { de: 'Gäste in Dateien sichern', en: 'back up guests into files' },
  manual: `NAME
       vzdump - back up VMs and containers

SYNOPSIS
       vzdump VMID… [--mode snapshot|suspend|stop] [--storage STORAGE] [--compress zstd]
       vzdump --all
       vzdump VMID --prune-backups keep-last=3

DESCRIPTION
       A backup is a single file that contains a guest's configuration and the contents of its
       disks. pvesm list local --content backup lists the backups on the storage local. Restore them
       with qmrestore or pct restore, under the same VMID or a new one.

       --mode stop shuts the guest down for the backup. You cannot use this mode for an HA resource
       whose requested state is "started".

       A backup on the storage local is lost if its node is lost, so keep a copy elsewhere. A backup
       does not contain data that the guest writes afterwards.`,
});
