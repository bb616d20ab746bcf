/** `qm template` and `pct template`: convert a guest into a template for cloning. */

import { attachedDisks, formatDiskEntry } from '#simulator/guests/disks.ts';
import type { GuestKind } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isOn } from '#simulator/settings/values.ts';
import { makeBase } from '#simulator/storage/base-volume.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { guestWord, requireConfigFile, requireUnlocked, vmidArgument, writeGuest } from './guest-helpers.ts';
import { isRunning } from './start-stop.ts';

function* convert(worker: Process, kind: GuestKind, vmid: string): ProgramRun {
  yield* holdLock(worker, configLock(kind, vmid));
  yield* waitForDelivery(worker.ctx, worker.host);
  const config = requireUnlocked(worker, kind, vmid);
  // A VM is marked first, so its disks keep their names if the file cannot be written.
  if (kind.type === 'qemu') writeGuest(worker, kind, vmid, { ...config, template: '1' });
  const disks = attachedDisks(config).map(({ key, volume, options }) => {
    const base = makeBase(worker.ctx, worker.host, volume);
    return [key, formatDiskEntry({ volume: valueOrFail(base), options })];
  });
  writeGuest(worker, kind, vmid, { ...config, ...Object.fromEntries(disks), template: '1' });
  return 0;
}

function template(process: Process, kind: GuestKind, vmid: string): ProgramRun {
  const { config, snapshots } = requireConfigFile(process, kind, vmid);
  requireUnlocked(process, kind, vmid);
  if (Object.keys(snapshots).length > 0)
    fail(`unable to create template, because ${kind.noun} contains snapshots`);
  if (isOn(config.template)) fail("you can't convert a template to a template");
  if (isRunning(process, vmid))
    fail(`you can't convert a ${kind.noun} to template if the ${kind.noun} is running`);
  return runAsTask(process, { tool: kind.tool, type: `${kind.task}template`, id: vmid }, (worker) =>
    convert(worker, kind, vmid),
  );
}

/** Declares `template` for VMs or containers. */
export function templateCommand(kind: GuestKind): CommandDeclaration {
  return {
    words: ['template'],
    implementedBy: kind.type === 'qemu' ? 'PVE::API2::Qemu' : 'PVE::API2::LXC',
    arguments: [vmidArgument(kind)],
    options: kind.type === 'qemu' ? [unsimulatedOption('disk')] : [],
    description: `Convert a ${guestWord(kind)} into a template for cloning.`,
    run: (process, { text: { vmid = '' } }) => catchPveError(process, () => template(process, kind, vmid)),
  };
}
