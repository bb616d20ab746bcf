/** `pveam`: manages container templates. */

import { freeVolume } from '#simulator/storage/allocate.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { findVolume, volumesOf } from '#simulator/storage/volumes.ts';
import { NotSimulated, partialNote } from '../../not-simulated.ts';
import { type CommandDeclaration, enumValidator } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { toolProgram } from '../../pve-cli/tool.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process, Program } from '../../types.ts';
import { isArchiveReachable } from '../apt/apt-archive.ts';
import { requireStorage, storageArgument } from '../pvesm/arguments.ts';
import { TEMPLATES } from './catalogue.ts';
import { downloadTemplate } from './download.ts';

const MIB = 2 ** 20;
const API_MODULE = 'PVE::CLI::pveam';
const REQUEST_MS = 900;

function list(process: Process, id: string): number {
  const { ctx, host, out } = process;
  const storage = storagesOf(ctx.world, host).find((other) => other.id === id);
  if (!storage?.content.includes('vztmpl')) fail('Storage does not support templates!');
  out(`${'NAME'.padEnd(60)} ${'SIZE'.padEnd(6)}\n`);
  for (const volume of volumesOf(ctx.world, host, requireStorage(process, id))) {
    if (volume.content !== 'vztmpl') continue;
    out(`${volume.id.padEnd(60)} ${(volume.sizeBytes / MIB).toFixed(2)}MB\n`);
  }
  return 0;
}

const listCommand: CommandDeclaration = {
  words: ['list'],
  implementedBy: API_MODULE,
  arguments: [storageArgument],
  options: [],
  description: 'List the container templates on a storage.',
  run: (process, { text }) =>
    catchPveError(process, () => syncProgram(() => list(process, text.storage ?? ''))),
};

const SECTIONS = ['mail', 'system', 'turnkeylinux'];

const availableCommand: CommandDeclaration = {
  words: ['available'],
  implementedBy: API_MODULE,
  arguments: [],
  options: [
    {
      name: 'section',
      type: 'string',
      refuse: enumValidator(SECTIONS),
      description: 'List only the templates in this section. Only the section system is simulated.',
    },
  ],
  description: 'List the container templates that can be downloaded.',
  run: ({ out, err, session }, { text: { section = 'system' } }) =>
    syncProgram(() => {
      if (section !== 'system') throw new NotSimulated(`available --section ${section}`);
      for (const { name } of TEMPLATES) out(`${'system'.padEnd(15)} ${name}\n`);
      err(partialNote(session.readerLang));
      return 0;
    }),
};

const downloadCommand: CommandDeclaration = {
  words: ['download'],
  implementedBy: API_MODULE,
  arguments: [
    storageArgument,
    {
      name: 'template',
      type: 'string',
      candidates: () => TEMPLATES.map(({ name }) => name),
      description: 'Name of the template, as shown by pveam available.',
    },
  ],
  options: [],
  description: 'Download a container template to a storage.',
  run: (process, { text: { storage = '', template = '' } }) =>
    catchPveError(process, () => downloadTemplate(process, storage, template)),
};

/**
 * Deletes a template from its storage.
 * @throws PveError if the volume does not exist or is not a template
 */
function remove({ ctx, host }: Process, id: string): number {
  const found = valueOrFail(findVolume(ctx.world, host, id));
  if (found.content !== 'vztmpl') fail(`volume '${id}' is not a template`);
  valueOrFail(freeVolume(ctx, host, id));
  return 0;
}

const removeCommand: CommandDeclaration = {
  words: ['remove'],
  implementedBy: API_MODULE,
  arguments: [
    {
      name: 'template_path',
      type: 'string',
      description: 'Volume ID of the template, as shown by pveam list.',
    },
  ],
  options: [],
  description: 'Delete a container template from its storage.',
  run: (process, { text }) =>
    catchPveError(process, () => syncProgram(() => remove(process, text.template_path ?? ''))),
};

const updateCommand: CommandDeclaration = {
  words: ['update'],
  implementedBy: API_MODULE,
  arguments: [],
  options: [],
  description: 'Update the list of container templates that can be downloaded.',
  *run({ ctx, host, err }) {
    yield { for: 'time', ms: REQUEST_MS };
    const isThere = isArchiveReachable(ctx.world, host);
    err(isThere ? 'update successful\n' : 'update failed - see /var/log/pveam.log for details\n');
    return isThere ? 0 : 255;
  },
};

export const pveam: Program = toolProgram(
  {
    name: 'pveam',
    commands: [availableCommand, downloadCommand, listCommand, removeCommand, updateCommand],
  },
  {
    availability: { role: 'pve' },
    summary: { de: 'Vorlagen für Container', en: 'Container templates' },
    manual: `NAME
       pveam - manage container templates

SYNOPSIS
       pveam update
       pveam available
       pveam download STORAGE TEMPLATE
       pveam list STORAGE
       pveam remove VOLUME

DESCRIPTION
       A template is an archive of a Linux system from which containers are created. available lists
       the templates that you can download. list shows those on a storage, under the names that pct
       create expects. The simulator offers only Debian templates.`,
  },
);
