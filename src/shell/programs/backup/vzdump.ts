/** `vzdump`: backups of guests. */

import { clusterGuests } from '../../../simulator/guests/config.ts';
import { isPveAtLeast } from '../../../simulator/os/version-order.ts';
import { basePath } from '../../../simulator/storage/directory/volumes.ts';
import type { Storage } from '../../../simulator/storage/types.ts';
import { isTaskRunning } from '../../../simulator/tasks/tasks.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { expandNames } from '../../not-simulated.ts';
import { type CommandDeclaration, type Parameters, refuseUnlessIn } from '../../pve-cli/declaration.ts';
import { catchFailure, fail, failParameter } from '../../pve-cli/failure.ts';
import { pendingOption } from '../../pve-cli/pending.ts';
import { singleProgram, type ToolProgram } from '../../pve-cli/tool.ts';
import { asTask } from '../../pve-cli/worker.ts';
import type { Process, Run } from '../../types.ts';
import { requireQuorum } from '../guest/words.ts';
import { requireStorage, storageArgument } from '../pvesm/words.ts';
import { backUpGuest, type Order } from './guest-backup.ts';
import type { Mode } from './job.ts';
import { keepsAll, type Retention, readRetention, refuseRetention } from './retention.ts';

const MODES: readonly Mode[] = ['snapshot', 'stop', 'suspend'];
const ENDINGS: Readonly<Record<string, string>> = {
  0: '',
  1: '.lzo',
  gzip: '.gz',
  lzo: '.lzo',
  zstd: '.zst',
};

/**
 * Looks up the target storage.
 * @throws Failure if it cannot hold backups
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

function orderOf(worker: Process, parameters: Parameters, isKilled: Order['isKilled']): Order {
  const { text } = parameters;
  const storage = dumpStorage(worker, text.storage ?? 'local');
  const retention = retentionOf(parameters, storage);
  return {
    mode: MODES.find((mode) => mode === text.mode) ?? 'snapshot',
    directory: `${basePath(storage)}/dump`,
    ending: ENDINGS[text.compress ?? '0'] ?? '',
    storage,
    ...(retention === undefined ? {} : { retention }),
    isRemoving: text.remove !== '0',
    isKilled,
  };
}

/** The selected guests, split into those on this node and those on others. */
interface Wanted {
  readonly here: readonly string[];
  readonly elsewhere: readonly string[];
}

function requireOneWish({ text, rest }: Parameters): void {
  const isAll = text.all === '1';
  if (rest.length === 0 && !isAll) failParameter('vmid', 'property is missing');
  if (rest.length > 0 && isAll) failParameter('all', "option conflicts with option 'vmid'");
}

function wantedGuests({ ctx, host }: Process, { text, rest }: Parameters): Wanted {
  const guests = clusterGuests(ctx.world, host);
  const others = new Set(guests.filter(({ node }) => node !== host).map(({ vmid }) => vmid));
  const wanted = text.all === '1' ? guests.map(({ vmid }) => vmid) : rest;
  return {
    here: wanted.filter((vmid) => !others.has(vmid)),
    elsewhere: wanted.filter((vmid) => others.has(vmid)),
  };
}

function* backUpAll(worker: Process, { here, elsewhere }: Wanted, order: Order): Run {
  requireQuorum(worker);
  worker.out(`INFO: starting new backup job: vzdump ${worker.args.join(' ')}\n`);
  if (elsewhere.length > 0) worker.out(`INFO: skip external VMs: ${elsewhere.join(', ')}\n`);
  let failed = 0;
  for (const vmid of here) failed += yield* backUpGuest(worker, vmid, order);
  worker.out(`INFO: Backup job finished ${failed > 0 ? 'with errors' : 'successfully'}\n`);
  const os = worker.ctx.world.os[worker.host];
  if (isPveAtLeast(os, '8.1')) worker.out('INFO: notified via target `mail-to-root`\n');
  return failed > 0 ? fail('job errors') : 0;
}

function* run(process: Process, parameters: Parameters): Run {
  requireOneWish(parameters);
  yield* waitForDelivery(process.ctx, process.host);
  const wanted = wantedGuests(process, parameters);
  if (wanted.here.length === 0 && parameters.text.all !== '1') return 0;
  const [only = ''] = wanted.here.length === 1 ? wanted.here : [];
  const task = { tool: 'vzdump', type: 'vzdump', id: only };
  let upid = '';
  const begunTask = (begun: string) => {
    upid = begun;
    process.ownTask(upid);
    process.begunTask?.(upid);
  };
  const isKilled = () => !isTaskRunning(process.ctx.world, process.host, upid);
  return yield* asTask({ ...process, begunTask }, task, (worker) =>
    backUpAll(worker, wanted, orderOf(worker, parameters, isKilled)),
  );
}

const notYet = [
  ...expandNames(`bwlimit dumpdir exclude exclude-path fleecing ionice job-id lockwait mailnotification mailto node
    notes-template notification-mode pbs-change-detection-mode performance pigz pool script stopwait tmpdir zstd`).map(
    (name) => pendingOption(name),
  ),
  ...expandNames('protected quiet stdexcludes stdout stop').map((name) => pendingOption(name, 'boolean')),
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
      description: 'Numbers of guests of this node.',
    },
  ],
  options: [
    { name: 'all', type: 'boolean', description: 'All guests of this node.' },
    {
      name: 'compress',
      type: 'string',
      refuse: refuseUnlessIn(['0', '1', 'gzip', 'lzo', 'zstd']),
      description: 'How the archive is packed; not at all if not given.',
    },
    {
      name: 'mode',
      type: 'string',
      refuse: refuseUnlessIn(MODES),
      description: 'What a running guest notices: snapshot, suspend or stop.',
    },
    {
      name: 'prune-backups',
      type: 'string',
      refuse: refuseRetention,
      description: 'What is kept of older backups; as the storage has it if not given.',
    },
    { name: 'remove', type: 'boolean', description: 'Let older backups go.' },
    { ...storageArgument, description: 'Where the archives go: local if not given.' },
    ...notYet,
  ],
  description: 'Back up guests.',
  run: (process, parameters) => catchFailure(process, () => run(process, parameters)),
};

export const vzdump: ToolProgram = singleProgram('vzdump', command, {
  availability: { role: 'pve' },
  summary: { de: 'Gäste in Dateien sichern', en: 'back up guests into files' },
  manual: `NAME
       vzdump - back up VMs and containers

SYNOPSIS
       vzdump VMID… [--mode snapshot|suspend|stop] [--storage STORAGE] [--compress zstd]
       vzdump --all
       vzdump VMID --prune-backups keep-last=3

DESCRIPTION
       A backup is one file with the settings of a guest and all that is on its disks. pvesm list local --content backup
       shows those of this node; qmrestore and pct restore make a guest of one, also under another number.

       Mode stop ends the guest for it, which is refused while HA keeps that guest running.

       The file lies on the storage that was named. One on local is gone with its node: copy it elsewhere while that
       node lives. What the guest writes after the backup is not in it.`,
});
