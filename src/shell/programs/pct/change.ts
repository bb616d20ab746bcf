/** `pct set`, `unlock`, `destroy`. */

import type { GuestConfig, GuestConfigFile } from '#simulator/guests/config-text.ts';
import { guestDisks, parseDiskEntry } from '#simulator/guests/disks.ts';
import { CT } from '#simulator/guests/kinds.ts';
import { configLock } from '#simulator/guests/locks.ts';
import { isInSnapshot } from '#simulator/guests/snapshots.ts';
import { withUnused } from '#simulator/guests/vm-changes.ts';
import { splitList } from '#simulator/settings/values.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchPveError, fail } from '../../pve-cli/errors.ts';
import { awaitLock, holdLock } from '../../pve-cli/file-lock.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';
import { runAsTask } from '../../pve-cli/worker.ts';
import type { Process, ProgramRun } from '../../types.ts';
import {
  digestOption,
  removeGuestConfig,
  requireConfigFile,
  requireGuest,
  requireQuorum,
  requireUnchanged,
  requireUnlocked,
  requireUnprotected,
  requireWritable,
  vmidArgument,
  writeGuest,
} from '../guest/guest-helpers.ts';
import { purgeReferences, requireUnreferenced } from '../guest/references.ts';
import { isRunning, stopLocalGuest } from '../guest/start-stop.ts';
import { unlockCommand } from '../guest/unlock.ts';
import { volumesWithVmid } from '../qm/destroy.ts';
import { freeVolumes } from '../qm/free-volumes.ts';
import { allocateMounts, makeMountDirectories, updateContainerFiles } from './mounts.ts';
import { containerOptions, normaliseSettings } from './settings.ts';

const REQUIRED = ['memory', 'ostype', 'rootfs'];

/**
 * Deletes a setting. A mount point's volume becomes an unused disk; an unused disk is destroyed unless a snapshot
 * needs it.
 */
function deleteSetting(process: Process, file: GuestConfigFile, gone: string): GuestConfig {
  const { [gone]: text = '', ...kept } = file.config;
  const { volume } = parseDiskEntry(gone, text);
  const isRemoved = /^unused\d+$/.test(gone) && text !== '' && !isInSnapshot(file, volume);
  if (isRemoved) freeVolumes(process, file, [volume]);
  return /^mp\d+$/.test(gone) && volume.includes(':') ? withUnused(kept, volume).config : kept;
}

function* set(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', delete: gone = '', digest, ...settings } = text;
  yield* waitForDelivery(process.ctx, process.host);
  if (Object.keys(text).length < 2) fail('no options specified');
  yield* awaitLock(process, configLock(CT, vmid));
  const { snapshots } = requireConfigFile(process, CT, vmid);
  requireUnchanged(process, CT, vmid, digest);
  requireWritable(process, CT, vmid);
  const before = requireUnlocked(process, CT, vmid);
  for (const key of splitList(gone)) {
    if (REQUIRED.includes(key)) fail(`unable to delete required option '${key}'`);
    if (guestDisks(before).some((disk) => disk.key === key))
      requireUnprotected(before, `can't remove CT ${vmid} drive '${key}'`);
  }
  for (const { key } of guestDisks(settings))
    requireUnprotected(before, `can't update CT ${vmid} drive '${key}'`);
  const kept = splitList(gone).reduce(
    (config, key) => deleteSetting(process, { config, snapshots }, key),
    before,
  );
  const all = { ...kept, ...allocateMounts(process, vmid, normaliseSettings(process, settings)).config };
  writeGuest(process, CT, vmid, all);
  makeMountDirectories(process, vmid, all);
  if (/\b(?:hostname|net\d+)\b/.test([gone, ...Object.keys(settings)].join()))
    updateContainerFiles(process, vmid, all);
  return 0;
}

function* runDestroyTask(
  worker: Process,
  vmid: string,
  hasToPurge: boolean,
  unreferenced: readonly string[],
): ProgramRun {
  const { ctx, host } = worker;
  yield* holdLock(worker, configLock(CT, vmid));
  yield* waitForDelivery(ctx, host);
  requireQuorum(worker);
  requireUnlocked(worker, CT, vmid);
  if (isRunning(worker, vmid)) {
    worker.err(`forced to stop CT ${vmid} before destroying!\n`);
    yield* stopLocalGuest(worker, vmid);
  }
  const { config, snapshots } = requireConfigFile(worker, CT, vmid);
  const disks = [config, ...Object.values(snapshots)].flatMap(guestDisks);
  for (const volume of new Set([...disks.map((disk) => disk.volume), ...unreferenced])) {
    const found = findVolume(ctx.world, host, volume);
    // Never remove a volume that belongs to another guest.
    if (!volume.includes(':') || (found.ok && found.value.vmid !== vmid)) continue;
    const gone = freeVolume(ctx, host, volume);
    if (!gone.ok && gone.refusal.rule !== 'volume.missing') fail(storageRefusalText(gone.refusal));
  }
  if (hasToPurge) purgeReferences(worker, CT, vmid);
  removeGuestConfig(worker, CT, vmid);
  return 0;
}

function destroy(process: Process, { text }: Parameters): ProgramRun {
  const { vmid = '', purge, force } = text;
  requireUnprotected(requireGuest(process, CT, vmid), `can't remove CT ${vmid}`);
  if (purge !== '1') requireUnreferenced(process, CT, vmid);
  if (force !== '1' && isRunning(process, vmid)) {
    fail(`unable to destroy CT ${vmid} - container is running`);
  }
  return runAsTask(process, { tool: CT.tool, type: 'vzdestroy', id: vmid }, (worker) =>
    runDestroyTask(
      worker,
      vmid,
      purge === '1',
      text['destroy-unreferenced-disks'] === '1' ? volumesWithVmid(worker, vmid) : [],
    ),
  );
}

function command(
  word: string,
  implementedBy: string,
  description: string,
  options: readonly OptionDeclaration[],
  run: (process: Process, parameters: Parameters) => ProgramRun,
): CommandDeclaration {
  return {
    words: [word],
    implementedBy,
    arguments: [vmidArgument(CT)],
    options,
    description,
    run: (process, parameters) => catchPveError(process, () => run(process, parameters)),
  };
}

const flag = (name: string, description: string) => ({ name, type: 'boolean', description }) as const;

export const changeCommands: readonly CommandDeclaration[] = [
  command(
    'set',
    'PVE::API2::LXC::Config',
    'Change the settings of a container.',
    containerOptions('set', [
      { name: 'delete', type: 'string', description: 'Settings to remove, separated by commas.' },
      digestOption,
      unsimulatedOption('revert'),
    ]),
    set,
  ),
  unlockCommand(CT),
  command(
    'destroy',
    'PVE::API2::LXC',
    'Delete a container and its volumes.',
    [
      flag(
        'destroy-unreferenced-disks',
        "Also delete volumes that carry the container's ID but are not in its configuration.",
      ),
      flag('force', 'Stop the container first if it is running.'),
      flag('purge', 'Also remove the guest from the HA configuration and delete its replication jobs.'),
    ],
    destroy,
  ),
];
