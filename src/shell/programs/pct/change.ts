/** `pct set`, `unlock`, `destroy`. */
import type { GuestConfig, GuestText } from '../../../simulator/guests/config-text.ts';
import { guestDisks, readDisk } from '../../../simulator/guests/disks.ts';
import { CT } from '../../../simulator/guests/kinds.ts';
import { isInSnapshot } from '../../../simulator/guests/snapshots.ts';
import { withUnused } from '../../../simulator/guests/vm-changes.ts';
import { freeVolume } from '../../../simulator/storage/allocate.ts';
import { storageRefusalText } from '../../../simulator/storage/texts.ts';
import type { StorageResult } from '../../../simulator/storage/types.ts';
import { findVolume } from '../../../simulator/storage/volumes.ts';
import { waitForDelivery } from '../../cluster-wait.ts';
import type { CommandDeclaration, OptionDeclaration, Parameters } from '../../pve-cli/declaration.ts';
import { catchFailure, fail } from '../../pve-cli/failure.ts';
import { splitList } from '../../pve-cli/parameters.ts';
import { pendingOption } from '../../pve-cli/pending.ts';
import { asTask } from '../../pve-cli/worker.ts';
import type { Process, Run } from '../../types.ts';
import { purgeRelations, requireUnrelated } from '../guest/relations.ts';
import { isRunning, stopHere } from '../guest/running.ts';
import { unlockCommand } from '../guest/unlock.ts';
import {
  digestOption,
  dropGuest,
  requireQuorum,
  requireText,
  requireUnchanged,
  requireUnlocked,
  requireWritable,
  vmidArgument,
  writeGuest,
} from '../guest/words.ts';
import { allVolumes } from '../qm/destroy.ts';
import { makeMountDirectories, withMounts } from './mounts.ts';
import { complainOfDevices, pendingSettings, refusePending, SETTINGS, writtenSettings } from './settings.ts';

const REQUIRED = ['memory', 'ostype', 'rootfs'];

/** @throws Failure if the storage operation failed */
function done<T>(result: StorageResult<T>): T {
  return result.ok ? result.value : fail(storageRefusalText(result.refusal));
}

/**
 * Deletes a setting. A mount point's volume becomes an unused disk; an unused disk is destroyed unless a snapshot
 * needs it.
 */
function without(process: Process, { config, snapshots }: GuestText, gone: string): GuestConfig {
  if (REQUIRED.includes(gone)) fail(`unable to delete required option '${gone}'`);
  const { [gone]: text = '', ...kept } = config;
  const { volume } = readDisk(gone, text);
  const isRemoved = /^unused\d+$/.test(gone) && text !== '' && !isInSnapshot({ snapshots }, volume);
  if (isRemoved) done(freeVolume(process.ctx, process.host, volume));
  return /^mp\d+$/.test(gone) && volume.includes(':') ? withUnused(kept, volume).config : kept;
}

function* set(process: Process, { text }: Parameters): Run {
  const { vmid = '', delete: gone = '', digest, ...settings } = text;
  yield* waitForDelivery(process.ctx, process.host);
  refusePending(settings);
  if (Object.keys(text).length < 2) fail('no options specified');
  const { snapshots } = requireText(process, CT, vmid);
  requireUnchanged(process, CT, vmid, digest);
  requireWritable(process, CT, vmid);
  const kept = splitList(gone).reduce(
    (config, key) => without(process, { config, snapshots }, key),
    requireUnlocked(process, CT, vmid),
  );
  const all = { ...kept, ...withMounts(process, vmid, writtenSettings(process, settings)).config };
  writeGuest(process, CT, vmid, all);
  makeMountDirectories(process, vmid, all);
  return 0;
}

function* destroyHere(
  worker: Process,
  vmid: string,
  hasToPurge: boolean,
  unreferenced: readonly string[],
): Run {
  const { ctx, host } = worker;
  yield* waitForDelivery(ctx, host);
  requireQuorum(worker);
  if (isRunning(worker, vmid)) {
    worker.err(`forced to stop CT ${vmid} before destroying!\n`);
    yield* stopHere(worker, vmid);
  }
  const { config, snapshots } = requireText(worker, CT, vmid);
  const disks = [config, ...Object.values(snapshots)].flatMap(guestDisks);
  for (const volume of new Set([...disks.map((disk) => disk.volume), ...unreferenced])) {
    const found = findVolume(ctx.world, host, volume);
    // Never remove a volume that belongs to another guest.
    if (!volume.includes(':') || (found.ok && found.value.vmid !== vmid)) continue;
    const gone = freeVolume(ctx, host, volume);
    if (!gone.ok && gone.refusal.rule !== 'volume.missing') fail(storageRefusalText(gone.refusal));
  }
  if (hasToPurge) purgeRelations(worker, CT, vmid);
  dropGuest(worker, CT, vmid);
  return 0;
}

function destroy(process: Process, { text }: Parameters): Run {
  const { vmid = '', purge, force } = text;
  const { protection } = requireUnlocked(process, CT, vmid);
  if (protection === '1') fail(`can't remove CT ${vmid} - protection mode enabled`);
  if (purge !== '1') requireUnrelated(process, CT, vmid);
  if (force !== '1' && isRunning(process, vmid)) {
    fail(`unable to destroy CT ${vmid} - container is running`);
  }
  return asTask(process, { tool: CT.tool, type: 'vzdestroy', id: vmid }, (worker) =>
    destroyHere(
      worker,
      vmid,
      purge === '1',
      text['destroy-unreferenced-disks'] === '1' ? allVolumes(worker, vmid) : [],
    ),
  );
}

function command(
  word: string,
  implementedBy: string,
  description: string,
  options: readonly OptionDeclaration[],
  run: (process: Process, parameters: Parameters) => Run,
): CommandDeclaration {
  return {
    words: [word],
    implementedBy,
    arguments: [vmidArgument(CT)],
    options,
    description,
    run: (process, parameters) => catchFailure(process, () => run(process, parameters)),
  };
}

const flag = (name: string, description: string) => ({ name, type: 'boolean', description }) as const;

export const changeCommands: readonly CommandDeclaration[] = [
  {
    ...command(
      'set',
      'PVE::API2::LXC::Config',
      'Change settings of a container.',
      [
        ...SETTINGS,
        { name: 'delete', type: 'string', description: 'Settings to take away.' },
        digestOption,
        ...pendingSettings,
        ...['lock', 'revert', 'rootfs', 'template', 'unprivileged'].map((name) => pendingOption(name)),
      ],
      set,
    ),
    verifyTogether: complainOfDevices,
  },
  unlockCommand(CT),
  command(
    'destroy',
    'PVE::API2::LXC',
    'Delete a container.',
    [
      flag(
        'destroy-unreferenced-disks',
        'Also remove volumes with its ID that its configuration does not list.',
      ),
      flag('force', 'Stop it first when it runs.'),
      flag('purge', 'Take it out of HA and replication too.'),
    ],
    destroy,
  ),
];
