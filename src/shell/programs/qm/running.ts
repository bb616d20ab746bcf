/** `qm reset`, `suspend` and `resume`, which require a running VM. */

import { VM } from '#simulator/guests/kinds.ts';
import { resetGuest } from '#simulator/guests/lifecycle.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { setPaused } from '#simulator/guests/pausing.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { requireUnlocked } from '../guest/guest-helpers.ts';
import { isRunning } from '../guest/start-stop.ts';
import { requireVm, vmidArgument } from './vm-helpers.ts';

type Change = (worker: Process, vmid: string) => void;

const reset: Change = ({ ctx, host }, vmid) => resetGuest(ctx, host, vmid);

/** Returns the change of `qm suspend` or `resume`. The QEMU process keeps running. */
function pause(isPaused: boolean): Change {
  return ({ ctx, host }, vmid) => setPaused(ctx, host, vmid, isPaused);
}

function run(process: Process, word: string, { text }: Parameters, change: Change): ProgramRun {
  const { vmid = '', skiplock } = text;
  requireVm(process, vmid);
  if (!isRunning(process, vmid)) fail(`VM ${vmid} not running`);
  return runAsTask(process, { tool: 'qm', type: `qm${word}`, id: vmid }, function* (worker) {
    yield* holdLock(worker, configLock(VM, vmid));
    if (skiplock !== '1') requireUnlocked(worker, VM, vmid);
    change(worker, vmid);
    return 0;
  });
}

function command(
  word: string,
  description: string,
  change: Change,
  options: readonly OptionDeclaration[] = [],
): CommandDeclaration {
  return {
    words: [word],
    implementedBy: 'PVE::API2::Qemu',
    arguments: [vmidArgument],
    options: [
      { name: 'skiplock', type: 'boolean', description: 'Run the command even if the VM is locked.' },
      ...options,
    ],
    description,
    run: (process, parameters) => catchPveError(process, () => run(process, word, parameters, change)),
  };
}

export const runningCommands: readonly CommandDeclaration[] = [
  command('reset', 'Reset a VM immediately, like pressing the reset button of a computer.', reset),
  command('suspend', 'Pause a VM. Its state stays in RAM until qm resume.', pause(true), [
    unsimulatedOption('statestorage'),
    unsimulatedOption('todisk', 'boolean'),
  ]),
  command('resume', 'Resume a paused VM.', pause(false), [
    {
      name: 'nocheck',
      type: 'boolean',
      description:
        "Skip the check that the VM's configuration is on this node. The simulator ignores this option.",
    },
  ]),
];
