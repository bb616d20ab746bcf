/** `qm disk resize`, `move`, `import`, `unlink`, `rescan`. */

import { DRIVE_NAMES } from '../../../simulator/guests/vm-boot.ts';
import {
  type CommandDeclaration,
  enumValidator,
  type OptionDeclaration,
  type Parameters,
} from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { bwlimitOption } from '../guest/bandwidth.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { importDisk } from './import-disk.ts';
import { moveDisk } from './move-disk.ts';
import { rescan } from './rescan.ts';
import { resizeDisk } from './resize-disk.ts';
import { setVm } from './set.ts';
import { vmidArgument } from './vm-helpers.ts';

const API = 'PVE::API2::Qemu';
const CLI = 'PVE::CLI::qm';

const diskArgument = {
  name: 'disk',
  type: 'string',
  refuse: enumValidator(DRIVE_NAMES.toSorted()),
  description: 'Name of a disk: scsi0.',
} as const;

const format: OptionDeclaration = {
  name: 'format',
  type: 'string',
  refuse: enumValidator(['raw']),
  description: 'raw; others are not simulated yet.',
};

const COMMANDS: readonly (Pick<CommandDeclaration, 'arguments' | 'options' | 'description'> & {
  readonly word: string;
  readonly owner: string;
  readonly run: (process: Process, parameters: Parameters) => ProgramRun;
})[] = [
  {
    word: 'resize',
    owner: API,
    arguments: [
      vmidArgument,
      diskArgument,
      {
        name: 'size',
        type: 'string',
        refuse: (text) =>
          /^\+?\d+(\.\d+)?[KMGT]?$/.test(text) ? undefined : 'value does not match the regex pattern',
        description: 'New size, or +SIZE to add so much.',
      },
    ],
    options: [
      { name: 'skiplock', type: 'boolean', description: 'Do it though something else has locked the VM.' },
      unsimulatedOption('digest'),
    ],
    description: 'Make a disk larger.',
    run: resizeDisk,
  },
  {
    word: 'move',
    owner: API,
    arguments: [vmidArgument, diskArgument, { ...storageArgument, isOptional: true }],
    options: [
      { name: 'delete', type: 'boolean', description: 'Remove the old volume then.' },
      format,
      bwlimitOption,
      unsimulatedOption('digest'),
      unsimulatedOption('target-digest'),
      unsimulatedOption('target-disk'),
      unsimulatedOption('target-vmid'),
    ],
    description: 'Copy a disk to another storage and use it there.',
    run: moveDisk,
  },
  {
    word: 'unlink',
    owner: API,
    arguments: [vmidArgument],
    options: [
      { name: 'idlist', type: 'string', isList: true, isRequired: true, description: 'Names of disks.' },
      { name: 'force', type: 'boolean', description: 'Remove their volumes too.' },
    ],
    description: 'Take disks away.',
    run: (process, { text: { idlist = '', ...others } }) => setVm(process, { ...others, delete: idlist }),
  },
  {
    word: 'import',
    owner: CLI,
    arguments: [
      vmidArgument,
      { name: 'source', type: 'string', description: 'File with the image of a disk.' },
      storageArgument,
    ],
    options: [format, { ...diskArgument, name: 'target-disk', since: '8' }],
    description: 'Make a disk of the image in a file.',
    run: importDisk,
  },
  {
    word: 'rescan',
    owner: CLI,
    arguments: [],
    options: [
      { name: 'dryrun', type: 'boolean', description: 'Only say what would change.' },
      { ...vmidArgument, description: 'Only this VM.' },
    ],
    description: 'Look for volumes that no VM names, and for disks with another size.',
    run: rescan,
  },
];

export const diskCommands: readonly CommandDeclaration[] = COMMANDS.map(
  ({ word, owner, run, ...declared }) => ({
    ...declared,
    words: ['disk', word],
    implementedBy: owner,
    run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
  }),
);
