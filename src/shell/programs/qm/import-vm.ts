/**
 * `qm import` and `importovf`: import VMs from other hypervisors. The simulator has no ESXi host or exported archive,
 * so both commands stop after looking up the source.
 */

import { VM } from '../../../simulator/guests/kinds.ts';
import { usableStorage } from '../../../simulator/storage/config.ts';
import { storageRefusalText } from '../../../simulator/storage/texts.ts';
import { findVolume } from '../../../simulator/storage/volumes.ts';
import { statFile } from '../../files.ts';
import { type CommandDeclaration, enumValidator } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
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
  const found = findVolume(process.ctx.world, process.host, source);
  if (!found.ok) return fail(storageRefusalText(found.refusal));
  return fail(`volume '${source}' is not an importable guest`);
}

function importManifest(process: Process, manifest: string, storage: string): number {
  const file = statFile(process, manifest);
  if (!file.ok || file.value.kind !== 'file') fail(`${manifest}: non-existent or non-regular file`);
  const usable = usableStorage(process.ctx.world, process.host, storage);
  if (!usable.ok) fail(storageRefusalText(usable.refusal));
  return fail('qm importovf: not simulated yet');
}

const newVmid = { ...vmidArgument, candidates: () => [], description: 'Number of the new VM.' } as const;
const format = {
  name: 'format',
  type: 'string',
  refuse: enumValidator(FORMATS),
  description: 'Format of its disks.',
} as const;

export const importCommands: readonly CommandDeclaration[] = [
  {
    words: ['import'],
    since: '8',
    implementedBy: 'PVE::CLI::qm',
    arguments: [
      newVmid,
      { name: 'source', type: 'string', description: 'The guest, as a volume of a storage of type esxi.' },
    ],
    options: [
      ...settingOptions,
      { name: 'dryrun', type: 'boolean', description: 'Only say what it would be.' },
      format,
      { name: 'live-import', type: 'boolean', description: 'Start it at once.' },
      { ...storageArgument, isRequired: true, description: 'Where its disks go.' },
    ],
    description: 'Take over a VM of another hypervisor.',
    run: (process, { text: { vmid = '', source = '' } }) =>
      catchPveError(process, () => syncProgram(() => importFrom(process, vmid, source))),
  },
  {
    words: ['importovf'],
    implementedBy: 'PVE::CLI::qm',
    arguments: [newVmid, { name: 'manifest', type: 'string', description: 'An OVF file.' }, storageArgument],
    options: [{ name: 'dryrun', type: 'boolean', description: 'Only say what it would be.' }, format],
    description: 'Make a VM of what an OVF file describes.',
    run: (process, { text: { manifest = '', storage = '' } }) =>
      catchPveError(process, () => syncProgram(() => importManifest(process, manifest, storage))),
  },
];
