/** `pvesm prune-backups`: removes old backups according to a retention policy. */
import { freeVolume } from '#simulator/storage/allocate.ts';
import { usableStorage } from '#simulator/storage/config.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type OptionDeclaration,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { catchPveError, fail, failParameter } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  type MarkedBackup,
  markBackups,
  RETENTION_NAMES,
  readRetention,
  validateRetention,
} from '../backup/retention.ts';
import { requireStorage, storageArgument } from './arguments.ts';

/** The `--dry-run` table of backups to keep and remove. */
function previewText(backups: readonly MarkedBackup[]): string {
  if (backups.length === 0) return 'No backups found\n';
  const width = Math.max(...backups.map(({ id }) => id.length)) + 1;
  const line = (id: string, owner: string, mark: string) =>
    `${id.padEnd(width)} ${owner.padStart(15)} ${mark.padStart(10)}\n`;
  return [
    'NOTE: this is only a preview and might not be what a subsequent\n',
    'prune call does if backups are removed/added in the meantime.\n\n',
    line('Backup', 'Backup-ID', 'Prune-Mark'),
    ...backups.map(({ id, type, vmid, isKept }) => line(id, `${type}/${vmid}`, isKept ? 'keep' : 'remove')),
  ].join('');
}

function prune(process: Process, { text }: Parameters): ProgramRun {
  const { ctx, host } = process;
  const { storage: id = '', vmid, type } = text;
  const typed = RETENTION_NAMES.flatMap((name) =>
    text[name] === undefined ? [] : [`${name}=${text[name]}`],
  );
  const problem = typed.length > 0 ? validateRetention(typed.join(',')) : undefined;
  if (problem !== undefined) failParameter('prune-backups', problem);
  const mark = (worker: Process) => {
    const { content, properties } = valueOrFail(usableStorage(ctx.world, host, id));
    if (!content.includes('backup')) fail(`storage '${id}' does not support backups`);
    const retention = typed.length > 0 ? typed.join(',') : properties['prune-backups'];
    if (retention === undefined) return fail(`no prune-backups options configured for storage '${id}'`);
    const wanted = { ...(vmid === undefined ? {} : { vmid }), ...(type === undefined ? {} : { type }) };
    return markBackups(worker, requireStorage(worker, id), readRetention(retention), wanted);
  };
  if (text['dry-run'] === '1') {
    return syncProgram(() => {
      process.out(previewText(mark(process)));
      return 0;
    });
  }
  const task = {
    tool: 'pvesm',
    type: 'prunebackups',
    id: vmid === undefined ? id : `${vmid}@${id}`,
  } as const;
  return runAsTask(process, task, (worker) =>
    syncProgram(() => {
      for (const backup of mark(worker)) {
        if (backup.isKept) continue;
        worker.out(`removing backup '${backup.id}'\n`);
        freeVolume(ctx, host, backup.id);
      }
      return 0;
    }),
  );
}

const KEEP_DESCRIPTIONS: Readonly<Record<string, string>> = {
  'keep-last': 'Keep the N newest backups.',
  'keep-hourly': 'Keep the newest backup of each of the last N hours that have one.',
  'keep-daily': 'Keep the newest backup of each of the last N days that have one.',
  'keep-weekly': 'Keep the newest backup of each of the last N weeks that have one.',
  'keep-monthly': 'Keep the newest backup of each of the last N months that have one.',
  'keep-yearly': 'Keep the newest backup of each of the last N years that have one.',
};

const keepOptions = Object.entries(KEEP_DESCRIPTIONS).map(
  ([name, description]): OptionDeclaration => ({
    name,
    type: 'integer',
    minimum: 0,
    valueText: '<N>',
    description,
  }),
);

export const pruneBackupsCommand: CommandDeclaration = {
  words: ['prune-backups'],
  implementedBy: 'PVE::CLI::pvesm',
  arguments: [storageArgument],
  options: [
    {
      name: 'dry-run',
      type: 'boolean',
      description: 'Show which backups would be deleted, without deleting any.',
    },
    { name: 'keep-all', type: 'boolean', description: 'Keep all backups.' },
    ...keepOptions,
    {
      name: 'type',
      type: 'string',
      valueText: '<lxc | qemu>',
      refuse: enumValidator(['qemu', 'lxc']),
      description: 'Prune only the backups of VMs (qemu) or of containers (lxc).',
    },
    {
      name: 'vmid',
      type: 'integer',
      minimum: 100,
      maximum: 999_999_999,
      description: 'Prune only the backups of the guest with this VMID.',
    },
  ],
  description:
    "Delete old backups according to the --keep-* options. Without these options, the storage's retention rules apply.",
  run: (process, parameters) => catchPveError(process, () => prune(process, parameters)),
};
