/** `pvesm alloc`, `free`, `path`: single volumes. */

import { guestUsingVolume } from '#simulator/guests/disks.ts';
import { allocateVolume, freeVolume } from '#simulator/storage/allocate.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { pluginOf } from '#simulator/storage/plugins.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { Storage } from '#simulator/storage/types.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { printVolumeCreated, requireStorage, storageArgument, volumeArgument } from './arguments.ts';
import { VOLUME_FORMAT } from './options.ts';

const API_MODULE = 'PVE::API2::Storage::Content';
const UNIT_BYTES = { '': 2 ** 10, M: 2 ** 20, G: 2 ** 30 } as const;

function sizeBytes(text: string): number {
  const unit = text.endsWith('G') ? 'G' : text.endsWith('M') ? 'M' : '';
  return parseInt(text, 10) * UNIT_BYTES[unit];
}

function allocate(process: Process, { text }: Parameters): number {
  const { storage: id = '', vmid = '', filename: name = '', size = '', format = 'raw' } = text;
  const storage = requireStorage(process, id);
  const disks = pluginOf(storage)?.disks;
  if (!disks) fail(`volumes on storage '${id}' (type ${storage.type}): not simulated yet`);
  if ((format !== 'raw' && format !== 'subvol') || !disks.formats.includes(format))
    return fail(`unsupported format '${format}'`);
  const prefix = `${format === 'raw' ? 'vm' : 'subvol'}-${vmid}-`;
  if (name !== '' && !name.startsWith(prefix)) fail(`illegal name '${name}' - should be '${prefix}*'`);
  const wanted = {
    storage: id,
    vmid,
    format,
    sizeBytes: sizeBytes(size),
    ...(name === '' ? {} : { name }),
  } as const;
  const made = valueOrFail(allocateVolume(process.ctx, process.host, wanted));
  printVolumeCreated(process, made);
  process.out(`successfully created '${made}'\n`);
  return 0;
}

/**
 * Splits a volume id into its storage and name.
 * @throws PveError if the id is malformed or the storage does not exist
 */
function resolveVolumeId(
  { ctx, host }: Process,
  volume: string,
): { readonly storage: Storage; readonly name: string } {
  const [, id = '', name = ''] = /^([a-z][a-z0-9\-_.]*[a-z0-9]):(.+)$/i.exec(volume) ?? [];
  if (id === '') fail(`unable to parse volume ID '${volume}'`);
  const storage = storagesOf(ctx.world, host).find((other) => other.id === id);
  return { storage: storage ?? fail(`storage '${id}' does not exist`), name };
}

function pathOf(process: Process, volume: string): string {
  const { storage, name } = resolveVolumeId(process, volume);
  const plugin = pluginOf(storage) ?? fail(`storages of type ${storage.type}: not simulated yet`);
  return plugin.path(storage, name) ?? fail(`unable to parse ${plugin.noun} volume name '${name}'`);
}

function* runFreeTask(worker: Process, volume: string): ProgramRun {
  const { ctx, host } = worker;
  const storage = requireStorage(worker, resolveVolumeId(worker, volume).storage.id);
  const busy = pluginOf(storage)?.disks?.busy;
  for (let tried = 1; guestUsingVolume(ctx.world, host, volume) !== undefined; tried++) {
    yield { for: 'time', ms: 1000 };
    if (busy && tried === busy.tries) fail(busy.problem(storage, volume.replace(/^.*[:/]/, '')));
  }
  const gone = freeVolume(ctx, host, volume);
  // A missing volume counts as removed.
  if (!gone.ok && gone.refusal.rule !== 'volume.missing') fail(storageRefusalText(gone.refusal));
  worker.out(`Removed volume '${volume}'\n`);
  return 0;
}

function free(process: Process, { text }: Parameters): ProgramRun {
  const { volume: typed = '', storage } = text;
  const volume = typed.includes(':') || storage === undefined ? typed : `${storage}:${typed}`;
  pathOf(process, volume);
  const [, owner] = /(?:^|[:/])(?:base|basevol|vm|subvol)-(\d+)-/.exec(volume) ?? [];
  const id = `${owner === undefined ? '' : `${owner}@`}${resolveVolumeId(process, volume).storage.id}`;
  return runAsTask(process, { tool: 'pvesm', type: 'imgdel', id }, (worker) => runFreeTask(worker, volume));
}

export const volumeCommands: readonly CommandDeclaration[] = [
  {
    words: ['alloc'],
    implementedBy: API_MODULE,
    arguments: [
      storageArgument,
      {
        name: 'vmid',
        type: 'integer',
        minimum: 100,
        maximum: 999_999_999,
        description: 'VMID of the guest that will own the volume.',
      },
      {
        name: 'filename',
        type: 'string',
        description: "Name of the new volume, such as vm-100-disk-1. Pass '' to use the next free name.",
      },
      {
        name: 'size',
        type: 'string',
        refuse: (text) => (/^\d+[MG]?$/.test(text) ? undefined : 'value does not match the regex pattern'),
        description: 'Size of the volume in KiB, or in MiB or GiB with the suffix M or G.',
      },
    ],
    options: [
      {
        name: 'format',
        ...VOLUME_FORMAT,
        description: "Format of the volume: raw for a disk image, or subvol for a container's file system.",
      },
    ],
    description: 'Create a volume for a guest on a storage.',
    run: (process, parameters) =>
      catchPveError(process, () => syncProgram(() => allocate(process, parameters))),
  },
  {
    words: ['free'],
    implementedBy: API_MODULE,
    arguments: [volumeArgument],
    options: [
      {
        name: 'delay',
        type: 'integer',
        minimum: 1,
        maximum: 30,
        description: 'Maximum number of seconds to wait for the deletion to finish.',
      },
      {
        ...storageArgument,
        description: 'Storage that holds the volume, if the volume ID does not name it.',
      },
    ],
    description: 'Delete a volume and its data.',
    run: (process, parameters) => catchPveError(process, () => free(process, parameters)),
  },
  {
    words: ['path'],
    implementedBy: 'PVE::CLI::pvesm',
    arguments: [volumeArgument],
    options: [],
    description: 'Show the path of the file or device behind a volume.',
    run: (process, { text }) =>
      catchPveError(process, () =>
        syncProgram(() => {
          process.out(`${pathOf(process, text.volume ?? '')}\n`);
          return 0;
        }),
      ),
  },
];
