/** `qmrestore`: restores a VM from a backup. */

import { VM } from '#simulator/guests/kinds.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { singleCommandProgram } from '../../pve-cli/tool.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { fractionalBwlimitOption } from '../guest/bandwidth.ts';
import {
  awaitVmid,
  requireGuest,
  requireQuorum,
  requireUnprotected,
  vmidArgument,
} from '../guest/guest-helpers.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { archivesOf, checkOverwrite, openArchive } from './archive.ts';
import { restoreVm } from './vm-restore.ts';

function* run(process: Process, parameters: Parameters): ProgramRun {
  const { archive: name = '', vmid = '', force } = parameters.text;
  yield* waitForDelivery(process.ctx, process.host);
  requireQuorum(process);
  const archive = openArchive(process, VM, name);
  yield* awaitVmid(process, VM, vmid, 'restore');
  const isOverwriting = checkOverwrite(process, VM, vmid, force === '1');
  // The real message has two dashes.
  if (isOverwriting) requireUnprotected(requireGuest(process, VM, vmid), `unable to restore VM ${vmid} -`);
  return yield* runAsTask(process, { tool: 'qmrestore', type: 'qmrestore', id: vmid }, (worker) =>
    restoreVm(worker, archive, parameters, isOverwriting),
  );
}

const command: CommandDeclaration = {
  words: [],
  implementedBy: 'PVE::CLI::qmrestore',
  arguments: [
    {
      name: 'archive',
      type: 'string',
      candidates: (process) => archivesOf(process, VM),
      description: 'Backup file to restore, as a path or as a volume ID such as local:backup/FILE.',
    },
    { ...vmidArgument(VM), candidates: () => [], description: 'VMID to give the restored VM.' },
  ],
  options: [
    { name: 'force', type: 'boolean', description: 'Overwrite an existing VM that has the same VMID.' },
    poolOption,
    { name: 'start', type: 'boolean', description: 'Start the VM after restoring it.' },
    {
      ...storageArgument,
      description: 'Storage for the restored disks. By default, each disk returns to its original storage.',
    },
    { name: 'unique', type: 'boolean', description: 'Give the network devices new random MAC addresses.' },
    fractionalBwlimitOption,
    unsimulatedOption('ha-managed'),
    unsimulatedOption('live-restore'),
  ],
  description: 'Restore a VM from a backup.',
  run: createInPool('vmid', run),
};

export const qmrestore: Program = singleCommandProgram('qmrestore', command, {
  availability: { role: 'pve' },
  summary: { de: 'eine VM aus einer Sicherung wiederherstellen', en: 'restore a VM from a backup' },
  manual: `NAME
       qmrestore - restore a VM from a backup

SYNOPSIS
       qmrestore ARCHIVE VMID [--storage STORAGE] [--unique] [--force]

DESCRIPTION
       ARCHIVE is a backup file written by vzdump, given as a path or as a volume ID such as
       local:backup/FILE. The file must be accessible on this node.

       With an unused VMID, the backup is restored as a new VM and the original is left alone. With
       --force, qmrestore overwrites an existing VM, which must be stopped.`,
});
