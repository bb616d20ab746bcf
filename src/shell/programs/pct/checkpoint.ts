/**
 * `pct suspend` and `resume`, which checkpoint and restore a container's processes with `lxc-checkpoint`. That fails
 * on current systems, so the container is left unchanged.
 */

import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireGuest, requireUnlocked, vmidArgument } from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';

const ATTEMPT_MS = 300;

function checkpoint(process: Process, vmid: string, isSuspend: boolean): ProgramRun {
  requireGuest(process, CT, vmid);
  if (isRunning(process, vmid) !== isSuspend) fail(`CT ${vmid} ${isSuspend ? 'not' : 'already'} running`);
  const type = isSuspend ? 'vzsuspend' : 'vzresume';
  return runAsTask(process, { tool: CT.tool, type, id: vmid }, function* (worker) {
    if (isSuspend) yield* holdLock(worker, configLock(CT, vmid));
    if (isSuspend) requireUnlocked(worker, CT, vmid);
    yield { for: 'time', ms: ATTEMPT_MS };
    const words = `-n ${vmid} ${isSuspend ? '-s' : '-r --foreground'} -D /var/lib/vz/dump`;
    return fail(`command 'lxc-checkpoint ${words}' failed: exit code 1`);
  });
}

function command(word: string, description: string, isSuspend: boolean): CommandDeclaration {
  return {
    words: [word],
    implementedBy: 'PVE::API2::LXC::Status',
    arguments: [vmidArgument(CT)],
    options: [],
    description,
    run: (process, { text: { vmid = '' } }) =>
      catchPveError(process, () => checkpoint(process, vmid, isSuspend)),
  };
}

export const checkpointCommands: readonly CommandDeclaration[] = [
  command(
    'suspend',
    "Save a container's processes to disk and stop them. This is experimental and fails in the simulator.",
    true,
  ),
  command('resume', 'Resume a suspended container. This is experimental and fails in the simulator.', false),
];
