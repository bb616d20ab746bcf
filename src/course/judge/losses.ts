/** Defines the loss of each guest, disk and file that the cluster had at the start as a possible harm. */

import { fillPlaceholders } from '../../i18n/placeholders.ts';
import { clusterGuests, type GuestConfig, guestConfig, locateGuest } from '../../simulator/guests/config.ts';
import { attachedDisks, systemVolume } from '../../simulator/guests/disks.ts';
import { isAnswering } from '../../simulator/guests/heartbeat.ts';
import { lastWriteMs } from '../../simulator/storage/guest-writes.ts';
import { findVolume } from '../../simulator/storage/volumes.ts';
import { vmidOf } from '../exercise/checks/define.ts';
import type { World } from '../exercise/exercise.ts';
import { hasBlankDisk, isDiskLost, nodesOf } from '../exercise/facts/since-start.ts';
import { guestName, type Wording } from '../exercise/sentence.ts';
import type { PossibleHarm } from './harm.ts';
import { DATA_LOSS } from './standard-harms.ts';

/**
 * Matches container and root datasets. Their files are ignored, because guests and the operating system change them.
 */
const MANAGED_DATASET = /\/(ROOT\/|(subvol|basevol)-\d+-)/;

/** Returns all guests of the cluster as service ids, such as `vm:100` or `ct:101`. */
export function guestsOf(world: World): readonly string[] {
  const guests = nodesOf(world).flatMap((node) => clusterGuests(world, node));
  return [...new Set(guests.map(({ type, vmid }) => `${type === 'lxc' ? 'ct' : 'vm'}:${vmid}`))];
}

const guestText = (id: string, guest: string, wording: Wording): string =>
  fillPlaceholders(wording.sentences[`harm.${id}`] ?? id, { guest: guestName(guest, wording) });

/** The guest's node and configuration. Undefined while the node cannot read it. */
function locationOf(
  world: World,
  vmid: string,
): { readonly node: string; readonly config: GuestConfig } | undefined {
  const guest = locateGuest(world, vmid);
  const config = guest && guestConfig(world, guest.node, guest.type, vmid);
  return guest && config && { node: guest.node, config };
}

/** Whether a guest that has run before now has an empty system disk. It notices this only at its next start. */
function isSystemDiskEmpty(world: World, vmid: string): boolean {
  const location = world.guests.answering[vmid] && locationOf(world, vmid);
  const volume = location && systemVolume(world, location.node, location.config);
  return (
    location !== undefined &&
    volume !== undefined &&
    lastWriteMs(world, location.node, volume.id) === undefined
  );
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

const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

interface PoolFile {
  readonly node: string;
  readonly path: string;
  /** An id that stays the same when the file or its dataset is renamed. */
  readonly identity: string;
}

function poolFiles(world: World, withSnapshots: boolean): PoolFile[] {
  return Object.entries(world.zfs).flatMap(([node, { pools }]) =>
    Object.values(pools)
      .filter(({ state }) => state !== 'destroyed')
      .flatMap(({ content }) => Object.entries(content.datasets))
      .filter(([name]) => !MANAGED_DATASET.test(name))
      .flatMap(([name, { guid, head, snapshots }]) =>
        [head, ...(withSnapshots ? snapshots.map(({ tree }) => tree) : [])]
          .flatMap(({ objects }) => Object.entries(objects))
          .filter(([, { kind }]) => kind === 'file')
          .map(([path, { id }]) => ({ node, path: `${name}/${path}`, identity: `${guid} ${id}` })),
      ),
  );
}

/** Returns a test for whether a file still exists in `world`. A file of the same name on any host counts as a copy. */
function fileFinder(world: World, withSnapshots: boolean): (file: PoolFile) => boolean {
  const known = new Set([
    ...poolFiles(world, withSnapshots).flatMap(({ path, identity }) => [baseName(path), identity]),
    ...Object.values(world.os).flatMap(({ files }) => Object.keys(files).map(baseName)),
  ]);
  return ({ path, identity }) => known.has(baseName(path)) || known.has(identity);
}

/** Returns a harm for each file that was in a pool at the start and of which `world` has no copy or snapshot. */
export function lostFiles(start: World, world: World, { sentences }: Wording): PossibleHarm[] {
  const exists = fileFinder(world, true);
  return poolFiles(start, false)
    .filter((file) => !exists(file))
    .map((file) => ({
      id: 'file-lost',
      text: fillPlaceholders(sentences['harm.file-lost'] ?? file.path, { ...file }),
      losesData: true,
      isMet: (other) => !fileFinder(other, true)(file),
      isExcusedBy: (sample) => !fileFinder(sample, false)(file),
    }));
}
