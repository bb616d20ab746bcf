/** `qm destroy`: deletes a VM and its volumes. */

import type { GuestConfigFile } from '#simulator/guests/config-text.ts';
import { guestDisks } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isOwnVolume } from '#simulator/guests/vm-changes.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { volumesOf } from '#simulator/storage/volumes.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { holdLock } from '../../pve-cli/file-lock.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  removeGuestConfig,
  requireConfigFile,
  requireUnlocked,
  requireUnprotected,
} from '../guest/guest-helpers.ts';
import { purgeReferences, requireUnreferenced } from '../guest/references.ts';
import { isRunning } from '../guest/start-stop.ts';
import { requireQuorum, requireVm, vmidArgument } from './vm-helpers.ts';

/**
 * Checks that the VM may be destroyed.
 * @throws PveError if it is protected, running or, without purging, referenced by HA or replication
 */
function requireDestroyable(process: Process, vmid: string, hasToPurge: boolean): void {
  requireUnprotected(requireVm(process, vmid), `can't remove VM ${vmid}`);
  if (!hasToPurge) requireUnreferenced(process, VM, vmid);
  if (isRunning(process, vmid)) fail(`VM ${vmid} is running - destroy failed`);
}

/** The VM's own volumes that its configuration or snapshots reference, attached or not. */
function namedVolumes({ config, snapshots }: GuestConfigFile, vmid: string): VolumeId[] {
  const disks = [config, ...Object.values(snapshots)].flatMap(guestDisks);
  return disks.map(({ volume }) => volume).filter((volume) => isOwnVolume(volume, vmid));
}

/** All volumes with this VMID on this node's storages, except backups. */
export function volumesWithVmid({ ctx, host }: Process, vmid: string): VolumeId[] {
  const volumes = storagesOf(ctx.world, host).flatMap((storage) => volumesOf(ctx.world, host, storage));
  return volumes.filter((volume) => volume.vmid === vmid && volume.content !== 'backup').map(({ id }) => id);
}

/** Whether linked clones depend on this base volume. */
function isCloned({ ctx, host }: Process, volume: VolumeId): boolean {
  const storage = storagesOf(ctx.world, host).find(({ id }) => id === storageOf(volume));
  return !!storage && volumesOf(ctx.world, host, storage).some(({ id }) => id.startsWith(`${volume}/`));
}

function remove(worker: Process, { text }: Parameters): number {
  const { vmid = '', purge: purged, skiplock } = text;
  const { ctx, host } = worker;
  requireQuorum(worker);
  if (skiplock !== '1') requireUnlocked(worker, VM, vmid);
  const volumes = new Set([
    ...namedVolumes(requireConfigFile(worker, VM, vmid), vmid),
    ...(text['destroy-unreferenced-disks'] === '1' ? volumesWithVmid(worker, vmid) : []),
  ]);
  const base = [...volumes].find((volume) => isCloned(worker, volume));
  if (base !== undefined) fail(`base volume '${base}' is still in use by linked cloned`);
  for (const volume of volumes) {
    const gone = freeVolume(ctx, host, volume);
    if (!gone.ok && gone.refusal.rule !== 'volume.missing')
      worker.err(`Could not remove disk '${volume}', check manually: ${storageRefusalText(gone.refusal)}\n`);
  }
  if (purged === '1') purgeReferences(worker, VM, vmid);
  removeGuestConfig(worker, VM, vmid);
  return 0;
}

function* destroy(process: Process, parameters: Parameters): ProgramRun {
  const { vmid = '', purge: purged } = parameters.text;
  yield* waitForDelivery(process.ctx, process.host);
  requireDestroyable(process, vmid, purged === '1');
  return yield* runAsTask(process, { tool: 'qm', type: 'qmdestroy', id: vmid }, function* (worker) {
    yield* holdLock(worker, configLock(VM, vmid));
    requireDestroyable(worker, vmid, purged === '1');
    return remove(worker, parameters);
  });
}

export const destroyCommand: CommandDeclaration = {
  words: ['destroy'],
  implementedBy: 'PVE::API2::Qemu',
  arguments: [vmidArgument],
  options: [
    {
      name: 'destroy-unreferenced-disks',
      type: 'boolean',
      description: "Also delete volumes that carry the VM's ID but are not in its configuration.",
    },
    {
      name: 'purge',
      type: 'boolean',
      description: 'Also remove the guest from the HA configuration and delete its replication jobs.',
    },
    { name: 'skiplock', type: 'boolean', description: 'Run the command even if the VM is locked.' },
  ],
  description: 'Delete a VM and its disks.',
  run: (process, parameters) => catchPveError(process, () => destroy(process, parameters)),
};
