/** `qm disk resize`, `move`, `import`, `unlink`, `rescan`. */

import { DRIVE_NAMES } from '#simulator/guests/vm-boot.ts';
import { deviceKeys } from '#simulator/settings/guest-options.ts';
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
  description: "Name of the disk in the VM's configuration, such as scsi0.",
} as const;

const diskOrUnusedArgument = {
  ...diskArgument,
  choices: [...DRIVE_NAMES.toSorted(), ...deviceKeys('qemu', 'unused')],
  refuse: (name: string) => (DRIVE_NAMES.includes(name) ? undefined : 'unused disks: not simulated yet'),
} as const;

const format: OptionDeclaration = {
  name: 'format',
  type: 'string',
  choices: ['raw', 'qcow2', 'vmdk'],
  refuse: (name) => (name === 'raw' ? undefined : 'not simulated yet'),
  description: 'Format of the new disk image. Only raw is simulated.',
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
        description: 'New size, such as 40G, or the amount to add, such as +8G.',
      },
    ],
    options: [
      { name: 'skiplock', type: 'boolean', description: 'Run the command even if the VM is locked.' },
      unsimulatedOption('digest'),
    ],
    description: 'Enlarge a disk of a VM.',
    run: resizeDisk,
  },
  {
    word: 'move',
    owner: API,
    arguments: [
      vmidArgument,
      diskOrUnusedArgument,
      { ...storageArgument, isOptional: true, description: 'Storage to move the disk to.' },
    ],
    options: [
      {
        name: 'delete',
        type: 'boolean',
        description: 'Delete the original volume after copying it. By default, it is kept as an unused disk.',
      },
      format,
      bwlimitOption,
      unsimulatedOption('digest'),
      unsimulatedOption('target-digest'),
      unsimulatedOption('target-disk'),
      unsimulatedOption('target-vmid'),
    ],
    description: 'Move a disk of a VM to another storage.',
    run: moveDisk,
  },
  {
    word: 'unlink',
    owner: API,
    arguments: [vmidArgument],
    options: [
      {
        name: 'idlist',
        type: 'string',
        isList: true,
        isRequired: true,
        description: 'Disks to detach, separated by commas, such as scsi1,scsi2.',
      },
      {
        name: 'force',
        type: 'boolean',
        description: "Also delete the disks' volumes. By default, they are kept as unused disks.",
      },
    ],
    description: 'Detach disks from a VM.',
    run: (process, { text: { idlist = '', ...others } }) => setVm(process, { ...others, delete: idlist }),
  },
  {
    word: 'import',
    owner: CLI,
    arguments: [
      vmidArgument,
      { name: 'source', type: 'string', description: 'Path of the disk image file to import.' },
      { ...storageArgument, description: 'Storage for the imported disk.' },
    ],
    options: [
      format,
      {
        ...diskOrUnusedArgument,
        name: 'target-disk',
        since: '8',
        description: 'Attach the imported disk under this name, such as scsi1.',
      },
    ],
    description: 'Import a disk image file into a VM, by default as an unused disk.',
    run: importDisk,
  },
  {
    word: 'rescan',
    owner: CLI,
    arguments: [],
    options: [
      { name: 'dryrun', type: 'boolean', description: 'Show what would change, without changing anything.' },
      { ...vmidArgument, description: 'Rescan only the volumes of the VM with this ID.' },
    ],
    description:
      'Scan the storages, update the disk sizes of VMs and add unreferenced volumes as unused disks.',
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
