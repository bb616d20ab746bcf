/** `qm clone`: creates a full or linked clone of a VM. */

import { cloudInitDrive } from '#simulator/guests/cloud-init.ts';
import type { GuestConfig } from '#simulator/guests/config.ts';
import { attachedDisks, formatDiskEntry, type GuestDisk } from '#simulator/guests/disks.ts';
import { VM } from '#simulator/guests/kinds.ts';
import { withNewIds } from '#simulator/guests/new-vm.ts';
import { withNewMacAddress } from '#simulator/guests/vm-card.ts';
import { makeVmDisk } from '#simulator/guests/vm-disks.ts';
import { isNetworkCard } from '#simulator/settings/guest-options.ts';
import { DNS_NAME } from '#simulator/settings/schemas.ts';
import { isOn } from '#simulator/settings/values.ts';
import { cloneBase } from '#simulator/storage/base-volume.ts';
import { mirrorLagBytes, mirrorVolume } from '#simulator/storage/mirror-volume.ts';
import { openDisk } from '#simulator/storage/open-disk.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { type CommandDeclaration, type Parameters, stringOption } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun, Resume, Wait } from '../../types.ts';
import { bwlimitOption, copyLimit } from '../guest/bandwidth.ts';
import { runAsCloneTask } from '../guest/clone-task.ts';
import { requireFreeVmid, requireQuorum, requireUnlocked } from '../guest/guest-helpers.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { isRunning } from '../guest/start-stop.ts';
import { requireStorage, storageArgument } from '../pvesm/arguments.ts';
import { copyToNewVolume } from './copy-disk.ts';
import { vmidArgument, writeVm } from './vm-helpers.ts';

interface CloneOptions {
  readonly from: string;
  readonly vmid: string;
  readonly storage: string | undefined;
  /** Whether this is a linked clone, which shares its blocks with the template. */
  readonly isLinked: boolean;
  readonly bwlimit: string | undefined;
}

/** The clone's settings: new MAC addresses and ids, and no snapshot parent or unused disks. */
function copiedSettings({ ctx, host }: Process, source: GuestConfig): GuestConfig {
  const { parent: _, template: __, lock: ___, ...kept } = source;
  const settings = Object.entries(kept)
    .filter(([key]) => !/^unused\d+$/.test(key))
    .map(([key, value]) => [key, isNetworkCard(key) ? withNewMacAddress(ctx, host, value) : value]);
  return withNewIds(ctx, Object.fromEntries(settings));
}

function linkedClone({ ctx, host }: Process, { volume }: GuestDisk, { vmid }: CloneOptions): VolumeId {
  return valueOrFail(cloneBase(ctx, host, volume, vmid));
}

function* fullClone(
  worker: Process,
  { key, volume }: GuestDisk,
  { from, vmid, storage, bwlimit }: CloneOptions,
): Generator<Wait, VolumeId, Resume> {
  const { ctx, host } = worker;
  const source = valueOrFail(openDisk(ctx.world, host, volume)).volume;
  const mirrored = (copy: VolumeId) => ({ host, volume, target: host, copy });
  return yield* copyToNewVolume(worker, {
    vmid,
    storage: storage ?? source.storage,
    sizeBytes: source.sizeBytes,
    source: volume,
    limit: copyLimit(worker, 'clone', [source.storage, storage ?? source.storage], bwlimit),
    fill: (copy) => mirrorVolume(ctx, mirrored(copy)),
    bytesFor: (copy) => mirrorLagBytes(ctx, mirrored(copy)),
    ...(isRunning(worker, from) ? { mirrored: { key, volume } } : {}),
  });
}

function* copyGuest(
  worker: Process,
  source: GuestConfig,
  copy: CloneOptions,
  notes: GuestConfig,
  created: VolumeId[],
): ProgramRun {
  const disks: Record<string, string> = {};
  for (const disk of attachedDisks(source)) {
    worker.out(`create ${copy.isLinked ? 'linked' : 'full'} clone of drive ${disk.key} (${disk.volume})\n`);
    const volume = copy.isLinked ? linkedClone(worker, disk, copy) : yield* fullClone(worker, disk, copy);
    created.push(volume);
    disks[disk.key] = formatDiskEntry({ ...disk, volume });
  }
  const drive = cloudInitDrive(source);
  if (drive) {
    worker.out(`create full clone of drive ${drive.key} (${drive.volume})\n`);
    const text = `${copy.storage ?? storageOf(drive.volume)}:cloudinit`;
    const made = makeVmDisk(worker.ctx, worker.host, copy.vmid, { key: drive.key, text });
    disks[drive.key] = valueOrFail(made).text;
  }
  const name = `Copy-of-VM-${source.name ?? copy.from}`;
  writeVm(worker.ctx, worker.host, copy.vmid, {
    ...copiedSettings(worker, source),
    name,
    ...notes,
    ...disks,
  });
  return 0;
}

/**
 * Checks that the VM can be cloned with these options.
 * @throws PveError if it cannot
 */
function requireCopyable(process: Process, source: GuestConfig, { storage, isLinked }: CloneOptions): void {
  if (storage !== undefined) requireStorage(process, storage);
  if (!isLinked) return;
  if (storage !== undefined) fail("parameter 'storage' not allowed for linked clones");
  const [disk] = attachedDisks(source);
  if (!isOn(source.template) && disk) fail(`Linked clone feature is not supported for drive '${disk.key}'`);
}

function* clone(process: Process, { text }: Parameters): ProgramRun {
  const { vmid: from = '', newid: vmid = '', storage, name, description } = text;
  yield* waitForDelivery(process.ctx, process.host);
  requireQuorum(process);
  const source = requireUnlocked(process, VM, from);
  requireFreeVmid(process, VM, vmid);
  const isLinked = (text.full ?? (isOn(source.template) ? '0' : '1')) === '0';
  const copy = { from, vmid, storage, isLinked, bwlimit: text.bwlimit };
  requireCopyable(process, source, copy);
  const notes = {
    ...(name === undefined ? {} : { name }),
    ...(description === undefined ? {} : { description: `${description}\n` }),
  };
  return yield* runAsCloneTask(process, VM, copy, (worker, created) =>
    copyGuest(worker, source, copy, notes, created),
  );
}

export const cloneCommand: CommandDeclaration = {
  words: ['clone'],
  implementedBy: 'PVE::API2::Qemu',
  arguments: [
    vmidArgument,
    { ...vmidArgument, name: 'newid', candidates: () => [], description: 'VMID to give the clone.' },
  ],
  options: [
    bwlimitOption,
    stringOption('description', 'Free-text description of the clone.'),
    unsimulatedOption('format'),
    {
      name: 'full',
      type: 'boolean',
      description:
        'Copy all disks in full. By default, cloning a template creates a linked clone, and cloning any other guest creates a full copy.',
    },
    { ...stringOption('name', 'Name of the clone.'), ...DNS_NAME },
    poolOption,
    unsimulatedOption('snapname'),
    { ...storageArgument, description: 'Storage for the disks of a full clone.' },
    unsimulatedOption('target'),
  ],
  description: 'Clone a VM or a VM template.',
  run: createInPool('newid', clone),
};
