/**
 * `qm import` and `importovf`: import VMs from other hypervisors. The simulator has no ESXi host or exported archive,
 * so both commands stop after looking up the source.
 */

import { VM } from '#simulator/guests/kinds.ts';
import { usableStorage } from '#simulator/storage/config.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { statFile } from '../../files.ts';
import { type CommandDeclaration, enumValidator } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { requireFreeVmid } from '../guest/guest-helpers.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { settingOptions } from './settings.ts';
import { vmidArgument } from './vm-helpers.ts';

const FORMATS = ['qcow2', 'raw', 'vmdk'];

/**
 * Looks up the source volume of `qm import`.
 * @throws PveError always, with the reason why the source cannot be imported
 */
function importFrom(process: Process, vmid: string, source: string): number {
  requireFreeVmid(process, VM, vmid);
  valueOrFail(findVolume(process.ctx.world, process.host, source));
  return fail(`volume '${source}' is not an importable guest`);
}

function importManifest(process: Process, manifest: string, storage: string): number {
  const file = statFile(process, manifest);
  if (!file.ok || file.value.kind !== 'file') fail(`${manifest}: non-existent or non-regular file`);
  valueOrFail(usableStorage(process.ctx.world, process.host, storage));
  return fail('qm importovf: not simulated yet');
}

const newVmid = { ...vmidArgument, candidates: () => [], description: 'ID of the new VM.' } as const;
const format = {
  name: 'format',
  type: 'string',
  refuse: enumValidator(FORMATS),
  description: 'Format of the imported disks: raw, qcow2 or vmdk.',
} as const;

export const importCommands: readonly CommandDeclaration[] = [
  {
    words: ['import'],
    since: '8',
    implementedBy: 'PVE::CLI::qm',
    arguments: [
      newVmid,
      {
        name: 'source',
        type: 'string',
        description: 'Volume ID of the VM to import, on an import storage such as an ESXi host.',
      },
    ],
    options: [
      ...settingOptions,
      {
        name: 'dryrun',
        type: 'boolean',
        description: 'Show the settings that the new VM would have, without importing it.',
      },
      format,
      {
        name: 'live-import',
        type: 'boolean',
        description: 'Start the VM immediately and copy its disks in the background.',
      },
      { ...storageArgument, isRequired: true, description: 'Storage for the imported disks.' },
    ],
    description:
      'Import a VM from another hypervisor, such as VMware ESXi. The simulator runs only the initial checks.',
    run: (process, { text: { vmid = '', source = '' } }) =>
      catchPveError(process, () => syncProgram(() => importFrom(process, vmid, source))),
  },
  {
    words: ['importovf'],
    implementedBy: 'PVE::CLI::qm',
    arguments: [
      newVmid,
      { name: 'manifest', type: 'string', description: 'Path of the OVF file that describes the VM.' },
      { ...storageArgument, description: 'Storage for the imported disks.' },
    ],
    options: [
      {
        name: 'dryrun',
        type: 'boolean',
        description: 'Show the settings that the new VM would have, without importing it.',
      },
      format,
    ],
    description: 'Create a VM from an OVF export. The simulator runs only the initial checks.',
    run: (process, { text: { manifest = '', storage = '' } }) =>
      catchPveError(process, () => syncProgram(() => importManifest(process, manifest, storage))),
  },
];
