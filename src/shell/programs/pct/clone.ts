/** `pct clone`: creates a full or linked clone of a container. */

import type { GuestConfig } from '#simulator/guests/config.ts';
import { filesOfDisk } from '#simulator/guests/container-disk.ts';
import { attachedDisks, formatDiskEntry, type GuestDisk } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { newMacAddress } from '#simulator/guests/network-card.ts';
import { isNetworkCard } from '#simulator/settings/guest-options.ts';
import { DNS_NAME } from '#simulator/settings/schemas.ts';
import { isOn } from '#simulator/settings/values.ts';
import { cloneBase } from '#simulator/storage/base-volume.ts';
import { openDisk } from '#simulator/storage/open-disk.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { storageOf } from '#simulator/storage/volume-id.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import { type CommandDeclaration, type Parameters, stringOption } from '../../pve-cli/declaration.ts';
import { fail } from '../../pve-cli/errors.ts';
import { awaitLock } from '../../pve-cli/file-lock.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import type { Process, ProgramRun } from '../../types.ts';
import { copyLimit, fractionalBwlimitOption } from '../guest/bandwidth.ts';
import { runAsCloneTask } from '../guest/clone-task.ts';
import {
  requireConfigFile,
  requireFreeVmid,
  requireQuorum,
  requireUnlocked,
  vmidArgument,
  writeGuest,
} from '../guest/guest-helpers.ts';
import { keepVolumesOpen } from '../guest/open-volumes.ts';
import { createInPool, poolOption } from '../guest/pool.ts';
import { isRunning } from '../guest/start-stop.ts';
import { storageArgument } from '../pvesm/arguments.ts';
import { updateContainerFiles } from './mounts.ts';
import { newContainerDisk } from './new-disk.ts';
import { copyMs } from './volume.ts';

/** The clone's settings: new MAC addresses, and no snapshot keys or unused disks. */
function copiedSettings({ ctx, host }: Process, config: GuestConfig): GuestConfig {
  const { parent: _, snaptime: _time, snapstate: _state, ...kept } = config;
  const settings = Object.entries(kept)
    .filter(([key]) => !/^unused\d+$/.test(key))
    .map(([key, value]) =>
      isNetworkCard(key)
        ? [key, value.replace(/hwaddr=[^,]*/, `hwaddr=${newMacAddress(ctx, host)}`)]
        : [key, value],
    );
  return Object.fromEntries(settings);
}

interface CloneOptions {
  readonly vmid: string;
  readonly hostname: string;
  readonly snapshot: string | undefined;
  readonly storage: string | undefined;
  /** Whether this is a linked clone, which shares its blocks with the template. */
  readonly isLinked: boolean;
  readonly bwlimit: string | undefined;
}

function linkedCopy({ ctx, host }: Process, volume: VolumeId, vmid: string): VolumeId {
  return valueOrFail(cloneBase(ctx, host, volume, vmid));
}

/**
 * Creates a full or linked clone of a disk and returns its configuration value.
 * @throws PveError
 */
function copyDisk(worker: Process, disk: GuestDisk, copy: CloneOptions, created: VolumeId[]): string {
  const { ctx, host } = worker;
  const { volume, options } = disk;
  const found = valueOrFail(openDisk(ctx.world, host, volume, copy.snapshot));
  const { sizeBytes, storage } = found.volume;
  const wanted = { storage: copy.storage ?? storage, vmid: copy.vmid, sizeBytes };
  const made = copy.isLinked
    ? linkedCopy(worker, volume, copy.vmid)
    : newContainerDisk(worker, wanted, filesOfDisk(ctx.world, host, volume, copy.snapshot));
  created.push(made);
  return formatDiskEntry({ volume: made, options });
}

function* copyGuest(
  worker: Process,
  source: GuestConfig,
  copy: CloneOptions,
  description: string | undefined,
  created: VolumeId[],
): ProgramRun {
  const { lock: _, template: _template, ...settings } = copiedSettings(worker, source);
  const notes: GuestConfig = description === undefined ? {} : { description: `${description}\n` };
  const config = { ...settings, hostname: copy.hostname, ...notes };
  const disks: Record<string, string> = {};
  for (const disk of attachedDisks(source)) {
    const what = copy.isLinked ? 'linked clone of mount point' : 'full clone of mountpoint';
    worker.out(`create ${what} ${disk.key} (${disk.volume})\n`);
    const storage = storageOf(disk.volume);
    const limit = copyLimit(worker, 'clone', [storage, copy.storage ?? storage], copy.bwlimit);
    if (!copy.isLinked) yield* keepVolumesOpen(worker, [disk.volume], copyMs(worker, disk.volume, limit));
    disks[disk.key] = copyDisk(worker, disk, copy, created);
  }
  writeGuest(worker, CT, copy.vmid, { ...config, ...disks });
  updateContainerFiles(worker, copy.vmid, { ...config, ...disks });
  return 0;
}

/**
 * Checks that the container can be cloned with these options.
 * @throws PveError if it cannot
 */
function requireCopyable(process: Process, from: string, source: GuestConfig, copy: CloneOptions): void {
  if (copy.isLinked) {
    if (copy.storage !== undefined) fail("parameter 'storage' not allowed for linked clones");
    const [disk] = attachedDisks(source);
    if (!isOn(source.template)) fail(`Linked clone feature for '${disk?.volume}' is not available`);
  } else if (copy.snapshot === undefined && isRunning(process, from)) {
    fail('Cannot do full clones on a running container without snapshots');
  }
}

function* clone(process: Process, { text }: Parameters): ProgramRun {
  const { vmid: from = '', newid: vmid = '', snapname: snapshot, storage, description } = text;
  yield* awaitLock(process, configLock(CT, from));
  yield* waitForDelivery(process.ctx, process.host);
  requireQuorum(process);
  const config = requireUnlocked(process, CT, from);
  requireFreeVmid(process, CT, vmid);
  const { snapshots } = requireConfigFile(process, CT, from);
  const source = snapshot === undefined ? config : snapshots[snapshot];
  if (!source) return fail(`snapshot '${snapshot}' does not exist`);
  const isLinked = (text.full ?? (isOn(source.template) ? '0' : '1')) === '0';
  const hostname = text.hostname ?? source.hostname ?? `CT${vmid}`;
  const copy = { vmid, hostname, snapshot, storage, isLinked, bwlimit: text.bwlimit };
  requireCopyable(process, from, source, copy);
  return yield* runAsCloneTask(process, CT, { from, vmid }, (worker, created) =>
    copyGuest(worker, source, copy, description, created),
  );
}

export const cloneCommand: CommandDeclaration = {
  words: ['clone'],
  implementedBy: 'PVE::API2::LXC',
  arguments: [
    vmidArgument(CT),
    { ...vmidArgument(CT), name: 'newid', candidates: () => [], description: 'VMID to give the clone.' },
  ],
  options: [
    stringOption('description', 'Free-text description of the clone.'),
    {
      name: 'full',
      type: 'boolean',
      description:
        'Copy all disks in full. By default, cloning a template creates a linked clone, and cloning any other guest creates a full copy.',
    },
    { ...stringOption('hostname', 'Host name of the clone.'), ...DNS_NAME },
    fractionalBwlimitOption,
    poolOption,
    unsimulatedOption('target'),
    stringOption('snapname', 'Clone the container as it was at this snapshot.'),
    { ...storageArgument, description: 'Storage for the volumes of a full clone.' },
  ],
  description: 'Clone a container or a container template.',
  run: createInPool('newid', clone),
};
