/** Defines the loss of each guest, disk and file that the cluster had at the start as a possible harm. */

import { fillPlaceholders } from '#i18n/placeholders.ts';
import { dataBytes } from '#simulator/guests/backup.ts';
import { clusterGuests } from '#simulator/guests/config.ts';
import { filesOfDisk } from '#simulator/guests/container-disk.ts';
import { attachedDisks, systemVolume } from '#simulator/guests/disks.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import { memoizeWeakly } from '#simulator/kernel/memoize.ts';
import { DATA_FILE } from '#simulator/os/guest-workload.ts';
import { lastWriteMs } from '#simulator/storage/guest-writes.ts';
import { findVolume } from '#simulator/storage/volumes.ts';
import { vmidOf } from '../exercise/checks/define.ts';
import type { World } from '../exercise/exercise.ts';
import { copiesOf, holdsData, isUnique } from '../exercise/facts/file-data.ts';
import {
  hasCompleteCopy,
  hasDiskOn,
  isDiskLost,
  isRunningAnywhere,
  isSystemDiskDamaged,
  locationOf,
  readDisk,
} from '../exercise/facts/guest-data.ts';
import { hasBlankDisk, nodesOf } from '../exercise/facts/since-start.ts';
import { guestName, type Wording } from '../exercise/sentence.ts';
import { keepsData } from '../start/disk-content.ts';
import { poolFilesOf } from '../start/starting-data.ts';
import { storedFiles } from '../start/stored-files.ts';
import type { PossibleHarm } from './harm.ts';
import { DATA_LOSS } from './standard-harms.ts';

/** Returns all guests of the cluster as service ids, such as `vm:100` or `ct:101`. */
export function guestsOf(world: World): readonly string[] {
  const guests = nodesOf(world).flatMap((node) => clusterGuests(world, node));
  return [...new Set(guests.map(({ type, vmid }) => `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`))];
}

const guestText = (id: string, guest: string, wording: Wording): string =>
  fillPlaceholders(wording.sentences[`harm.${id}`] ?? id, { guest: guestName(guest, wording) });

/** Whether a stopped guest that has run before has an empty system disk. It notices this only at its next start. */
function isSystemDiskEmpty(world: World, vmid: string): boolean {
  if (isRunningAnywhere(world, vmid)) return false;
  const location = world.guests.answering[vmid] && locationOf(world, vmid);
  const volume = location && systemVolume(world, location.node, location.config);
  if (!location || !volume || lastWriteMs(world, location.node, volume.id) !== undefined) return false;
  const isPartlyLeft = world.startingData?.disks[vmid] !== undefined && hasDiskOn(world, location.node, vmid);
  return !isPartlyLeft && !hasCompleteCopy(world, vmid);
}

export function wholeDiskLoss(guest: string, wording: Wording): PossibleHarm {
  const vmid = vmidOf(guest);
  return {
    id: DATA_LOSS,
    text: guestText('whole-disk', guest, wording),
    losesData: true,
    isMet: (world) => hasBlankDisk(world, vmid) || isDiskLost(world, vmid) || isSystemDiskEmpty(world, vmid),
  };
}

function diskCount(world: World, vmid: string): number | undefined {
  const location = locationOf(world, vmid);
  return (
    location &&
    attachedDisks(location.config).filter(({ volume }) => findVolume(world, location.node, volume).ok).length
  );
}

export function guestLosses(start: World, wording: Wording): PossibleHarm[] {
  return guestsOf(start).flatMap((guest): PossibleHarm[] => {
    const vmid = vmidOf(guest);
    const disks = diskCount(start, vmid) ?? 0;
    return [
      {
        id: 'disk-gone',
        text: guestText('disk-gone', guest, wording),
        isMet: (world) => (diskCount(world, vmid) ?? disks) < disks,
        coveredBy: [DATA_LOSS, 'original-lost', 'stranded'],
      },
      {
        id: 'still-down',
        text: guestText('still-down', guest, wording),
        isMet: (world) => !isAnswering(world.guests, vmid),
        coveredBy: ['outage'],
      },
    ];
  });
}

/** The data on a guest's disks that the guest does not change by itself, and that `isSystemDiskDamaged` ignores. */
function otherData(world: World, guest: string) {
  const location = locationOf(world, vmidOf(guest));
  if (!location) return undefined;
  const { node, config } = location;
  const disks = attachedDisks(config).filter(({ volume }) => findVolume(world, node, volume).ok);
  if (guest.startsWith('ct:'))
    return disks.map(({ key, volume }) => ({
      key,
      isReadable: true,
      contents: Object.entries(filesOfDisk(world, node, volume)).flatMap(([path, { content }]) =>
        path !== DATA_FILE && isUnique(content) ? [content] : [],
      ),
    }));
  const system = systemVolume(world, node, config)?.id;
  return disks.flatMap(({ key, volume }) => {
    const disk = volume === system ? undefined : readDisk(world, node, volume);
    return disk ? [{ key, isReadable: disk.isReadable, contents: [disk.content] }] : [];
  });
}

/** The contents that the guest's other disks had at the `start`, and that the same drives lack in `world`. */
function missingData(start: World, world: World, guest: string): string[] {
  const disks = otherData(world, guest) ?? [];
  return (otherData(start, guest) ?? []).flatMap(({ key, contents }) => {
    if (!disks.some((disk) => disk.key === key)) return [];
    const left = disks.flatMap((disk) => (disk.isReadable ? disk.contents : []));
    return contents.filter((data) => !left.some((content) => holdsGuestData(guest, content, data)));
  });
}

const holdsGuestData = (guest: string, content: string, data: string): boolean =>
  guest.startsWith('ct:')
    ? holdsData(content, data)
    : dataBytes(data) === 0 || keepsData(data, content, vmidOf(guest));

/** The harm of a disk that lacks a part of its data. The data is lost unless `world` has a copy of it. */
export function diskDamage(start: World, world: World, guest: string, wording: Wording): PossibleHarm {
  const vmid = vmidOf(guest);
  const hasCopy = (data: string) =>
    storedFiles(world).some(({ content, isReadable }) => isReadable && holdsGuestData(guest, content, data));
  return {
    id: 'disk-damaged',
    text: guestText('disk-damaged', guest, wording),
    losesData:
      (isSystemDiskDamaged(world, vmid) && !hasCompleteCopy(world, vmid)) ||
      !missingData(start, world, guest).every(hasCopy),
    isMet: (other) => isSystemDiskDamaged(other, vmid) || missingData(start, other, guest).length > 0,
  };
}

/** Returns a harm for each file that was in a pool at the start and of which `world` has no readable copy. */
export function lostFiles(start: World, world: World, { sentences }: Wording): PossibleHarm[] {
  const files = poolFilesOf(start);
  if (files.length === 0) return [];
  const storedIn = memoizeWeakly(storedFiles);
  const copiesIn = (state: World, file: (typeof files)[number]) => copiesOf(file, files, storedIn(state));
  const isLost = (state: World, file: (typeof files)[number]) =>
    !copiesIn(state, file).some(({ isReadable }) => isReadable);
  return files
    .filter((file) => isLost(world, file))
    .map((file) => ({
      id: 'file-lost',
      text: fillPlaceholders(sentences['harm.file-lost'] ?? file.path, { node: file.node, path: file.path }),
      losesData: true,
      isMet: (other) => isLost(other, file),
      isExcusedBy(sample) {
        // Where the task is to corrupt a pool, chance decides which file is hit.
        const isCorrupt =
          copiesIn(world, file).length > 0 && storedIn(sample).some(({ isReadable }) => !isReadable);
        return isCorrupt || copiesIn(sample, file).every(({ form }) => form === 'snapshot');
      },
    }));
}
