/**
 * `pvesm export` and `import`: transfer a volume as a stream, as migrations do. On ZFS, the stream consists of
 * snapshots.
 */
import type { Storage } from '#simulator/storage/types.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { type CommandDeclaration, enumValidator, type OptionDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { shellQuoted } from '../core/shell-quote.ts';
import { requireStorage, volumeArgument } from './arguments.ts';

const FORMATS = ['btrfs', 'qcow2+size', 'raw+size', 'tar+size', 'vmdk+size', 'zfs'];

interface Values {
  readonly volume?: string;
  readonly format?: string;
  readonly filename?: string;
  readonly snapshot?: string;
  readonly base?: string;
  readonly 'with-snapshots'?: string;
}

/**
 * The storage and dataset of a ZFS volume.
 * @throws PveError for other stream formats and storage types
 */
function locateVolume(
  process: Process,
  { volume = '', format = '' }: Values,
): { storage: Storage; dataset: string } {
  const [, id = '', name = ''] = /^([^:]+):(.+)$/.exec(volume) ?? [];
  if (id === '') fail(`unable to parse volume ID '${volume}'`);
  const storage = requireStorage(process, id);
  if (storage.type !== 'zfspool' || format !== 'zfs')
    fail(`streams of format '${format}' from a storage of type ${storage.type}: not simulated yet`);
  return { storage, dataset: `${storage.properties.pool}/${name.replace(/^.*\//, '')}` };
}

/** Runs a zfs command. With an empty `redirect`, it uses this process's standard input and output. */
function* zfs(process: Process, words: readonly string[], redirect: string): ProgramRun {
  const line = words.map(shellQuoted).join(' ');
  const exitCode = yield* process.spawn(process.host, `${line}${redirect}`);
  return exitCode === 0 ? 0 : fail(`command '${line}' failed: exit code ${exitCode}`);
}

function sendVolume(process: Process, values: Values): ProgramRun {
  const { dataset } = locateVolume(process, values);
  const { snapshot, base, filename = '-' } = values;
  if (snapshot === undefined) return fail('zfspool storage can only export snapshots');
  const from = base === undefined ? [] : [values['with-snapshots'] === '1' ? '-I' : '-i', base];
  const words = ['zfs', 'send', '-Rpv', ...from, '--', `${dataset}@${snapshot}`];
  return zfs(process, words, filename === '-' ? '' : ` > ${shellQuoted(filename)}`);
}

function* receiveVolume(process: Process, values: Values): ProgramRun {
  const { storage, dataset } = locateVolume(process, values);
  const { volume = '', base, filename = '-' } = values;
  const exists = findVolume(
    process.ctx.world,
    process.host,
    `${storage.id}:${dataset.replace(/^.*\//, '')}`,
  ).ok;
  if (exists && base === undefined) fail(`volume '${dataset}' already exists`);
  if (!exists && base !== undefined) fail(`base snapshot '${dataset}@${base}' doesn't exist`);
  yield* zfs(
    process,
    ['zfs', 'recv', '-F', '--', dataset],
    filename === '-' ? '' : ` < ${shellQuoted(filename)}`,
  );
  process.out(`successfully imported '${volume}'\n`);
  return 0;
}

const name = (option: string, description: string): OptionDeclaration => ({
  name: option,
  type: 'string',
  maxLength: 40,
  refuse: (value) => (/^[a-z0-9_-]+$/i.test(value) ? undefined : 'value does not match the regex pattern'),
  description,
});

const common = {
  implementedBy: 'PVE::CLI::pvesm',
  arguments: [
    volumeArgument,
    {
      name: 'format',
      type: 'string',
      refuse: enumValidator(FORMATS),
      candidates: () => ['zfs'],
      description: 'Format of the data stream. Only zfs is simulated.',
    },
    {
      name: 'filename',
      type: 'string',
      description: 'File for the data stream, or - for standard output (export) or standard input (import).',
    },
  ],
} as const;

const withSnapshots: OptionDeclaration = {
  name: 'with-snapshots',
  type: 'boolean',
  description: 'Include the intermediate snapshots in the stream.',
};

export const transferCommands: readonly CommandDeclaration[] = [
  {
    ...common,
    words: ['export'],
    options: [
      name('base', 'Export only the changes made since this snapshot.'),
      name('snapshot', 'Snapshot to export.'),
      unsimulatedOption('snapshot-list'),
      withSnapshots,
    ],
    description: 'Export a volume as a data stream. Migration and replication use this internally.',
    run: (process, { text }) => catchPveError(process, () => sendVolume(process, text)),
  },
  {
    ...common,
    words: ['import'],
    options: [
      unsimulatedOption('allow-rename', 'boolean'),
      name('base', 'Existing snapshot that an incremental stream builds on.'),
      unsimulatedOption('delete-snapshot'),
      name('snapshot', "Snapshot in the stream that represents the volume's current state."),
      withSnapshots,
    ],
    description: 'Import a volume from a stream written by pvesm export.',
    run: (process, { text }) => catchPveError(process, () => receiveVolume(process, text)),
  },
];
