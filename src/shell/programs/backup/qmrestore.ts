/** `qmrestore`: restores a VM from a backup. */

import { VM } from '../../../simulator/guests/kinds.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError } from '../../pve-cli/errors.ts';
import { singleCommandProgram } from '../../pve-cli/tool.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, Program, ProgramRun } from '../../types.ts';
import { bwlimitOption } from '../guest/bandwidth.ts';
import { requireGuest, requireQuorum, requireUnprotected, vmidArgument } from '../guest/guest-helpers.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { archivesOf, checkOverwrite, openArchive } from './archive.ts';
import { restoreVm } from './vm-restore.ts';

function* run(process: Process, parameters: Parameters): ProgramRun {
  const { archive: name = '', vmid = '', force } = parameters.text;
  yield* waitForDelivery(process.ctx, process.host);
  requireQuorum(process);
  const archive = openArchive(process, VM, name);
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
      description: 'The backup: its path, or local:backup/…',
    },
    { ...vmidArgument(VM), candidates: () => [], description: 'Number of the VM that it becomes.' },
  ],
  options: [
    { name: 'force', type: 'boolean', description: 'Write over a VM of this number.' },
    poolOption,
    { name: 'start', type: 'boolean', description: 'Start it then.' },
    { ...storageArgument, description: 'Where its disks go; to the same storage if not given.' },
    { name: 'unique', type: 'boolean', description: 'Give its cards other addresses.' },
    bwlimitOption,
    unsimulatedOption('live-restore'),
  ],
  description: 'Make a VM of a backup.',
  run: (process, parameters) =>
    catchPveError(process, () => {
      const { vmid = '', pool } = parameters.text;
      return createInPool(process, vmid, pool, () => run(process, parameters));
    }),
};

export const qmrestore: Program = singleCommandProgram('qmrestore', command, {
  availability: { role: 'pve' },
  summary: { de: 'eine VM aus einer Sicherung wiederherstellen', en: 'restore a VM from a backup' },
  manual: `NAME
       qmrestore - make a VM of a backup

SYNOPSIS
       qmrestore ARCHIVE VMID [--storage STORAGE] [--unique] [--force]

DESCRIPTION
       ARCHIVE is a file that vzdump has written. It has to be on this node: local:backup/… or its path. Under a free
       number the VM comes beside the old one; with --force it takes the place of one that is off.`,
});
