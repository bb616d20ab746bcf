/**
 * `pct suspend` and `resume`, which checkpoint and restore a container's processes with `lxc-checkpoint`. That fails
 * on current systems, so the container is left unchanged.
 */
import { CT } from '../../../simulator/guests/kinds.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchFailure, fail } from '../../pve-cli/failure.ts';
import { asTask } from '../../pve-cli/worker.ts';
import type { Process, Run } from '../../types.ts';
import { isRunning } from '../guest/running.ts';
import { requireGuest, requireUnlocked, vmidArgument } from '../guest/words.ts';

const LOOK_MS = 300;

function checkpoint(process: Process, vmid: string, isSuspended: boolean): Run {
  requireGuest(process, CT, vmid);
  if (isRunning(process, vmid) !== isSuspended) fail(`CT ${vmid} ${isSuspended ? 'not' : 'already'} running`);
  const type = isSuspended ? 'vzsuspend' : 'vzresume';
  return asTask(process, { tool: CT.tool, type, id: vmid }, function* (worker) {
    if (isSuspended) requireUnlocked(worker, CT, vmid);
    yield { for: 'time', ms: LOOK_MS };
    const words = `-n ${vmid} ${isSuspended ? '-s' : '-r --foreground'} -D /var/lib/vz/dump`;
    return fail(`command 'lxc-checkpoint ${words}' failed: exit code 1`);
  });
}

function command(word: string, description: string, isSuspended: boolean): CommandDeclaration {
  return {
    words: [word],
    implementedBy: 'PVE::API2::LXC::Status',
    arguments: [vmidArgument(CT)],
    options: [],
    description,
    run: (process, { text: { vmid = '' } }) =>
      catchFailure(process, () => checkpoint(process, vmid, isSuspended)),
  };
}

export const checkpointCommands: readonly CommandDeclaration[] = [
  command('suspend', 'Write down the processes of a container and end them. Experimental, and fails.', true),
  command('resume', 'Let them go on.', false),
];
