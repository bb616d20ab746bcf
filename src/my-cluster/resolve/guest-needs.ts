/**
 * Resolves a guest's requirements for starting: its storages, its bridges and the local resources that pin it to its
 * node.
 */

import type { Guest, LocalResource, Storage } from '../inventory.ts';
import { parseSize } from '../parse/context.ts';
import type { GuestNeeds, Paste, PastedGuest } from '../parse/paste.ts';
import { safeName } from './names.ts';
import type { Storages } from './storages.ts';

type Needs = Pick<
  Guest,
  | 'storages'
  | 'isStorageAssumed'
  | 'isConfigRead'
  | 'ties'
  | 'fileStorages'
  | 'bridges'
  | 'unsavedDisks'
  | 'diskSizes'
  | 'unsharedDisks'
  | 'unflushedDisks'
  | 'machine'
  | 'vlans'
>;

const STORAGES_MAX = 16;
const LOCAL_RESOURCES_MAX = 32;
const BRIDGES_MAX = 32;
const DISKS_MAX = 64;

const isShared = (storage: Storage | undefined) => storage?.kind === 'ceph' || storage?.kind === 'external';
const distinct = (names: readonly string[]) => [...new Set(names)];

function isOnEveryNode(storage: Storage | undefined): boolean {
  return (
    storage !== undefined &&
    !isShared(storage) &&
    !storage.nodes &&
    !storage.isDisabled &&
    !storage.inactiveOn
  );
}

function nonEmpty<T>(list: T[]): T[] | undefined {
  return list.length > 0 ? list : undefined;
}

/** A disk's size, or NaN. Firmware and cloud-init disks take a few megabytes, and often state no size. */
function bytesOf({ key, value, size }: GuestNeeds['disks'][number]): number {
  return (
    parseSize(size) || (/^(?:efidisk|tpmstate)/.test(key) || value.includes('cloudinit') ? 0 : Number.NaN)
  );
}

function unsharedDisksOf(
  disks: GuestNeeds['disks'],
  storages: Storages,
  line: number,
): Needs['unsharedDisks'] {
  const isSpread = disks.some(({ storage }) => storage !== disks[0]?.storage);
  const unshared = disks.flatMap((disk) => {
    const storage = storages.register(disk.storage, line);
    if (storage?.kind !== 'local' && !(storage?.kind === 'zfs' && isSpread)) return [];
    const gib = Math.ceil(bytesOf(disk) / 2 ** 30);
    return {
      key: disk.key.slice(0, 40),
      storage: storage.id,
      isCloudInit: /[:-]cloudinit\b/.test(disk.value) || undefined,
      gib: Number.isFinite(gib) ? gib : undefined,
    };
  });
  return nonEmpty(unshared.slice(0, DISKS_MAX));
}

function diskSizesOf(disks: GuestNeeds['disks'], storages: Storages, line: number): Needs['diskSizes'] {
  const sizes = [...Map.groupBy(disks, ({ storage }) => storage)].map(([storage, own]) => {
    const bytes = own.map(bytesOf);
    return {
      storage: storages.nameOf(storage, line),
      gib: Math.ceil(bytes.reduce((sum, each) => sum + each, 0) / 2 ** 30),
    };
  });
  return sizes.every(({ gib }) => Number.isFinite(gib)) ? nonEmpty(sizes) : undefined;
}

export function guestNeeds(
  paste: Paste,
  storages: Storages,
  guest: PastedGuest,
  isReplicated: boolean,
): Needs {
  const { id, line, isConfigWhole, needs } = guest;
  const { disks = [], files = [], ties = [], bridges = [], vlans = [] } = needs ?? {};
  // A missing cloud-init drive is created when the guest starts, so a local storage that every node has is enough for
  // it.
  const requiredDisks = disks.filter(
    ({ value, storage }) =>
      !/[:-]cloudinit\b/.test(value) || !isOnEveryNode(storages.register(storage, line)),
  );
  const shown = distinct(requiredDisks.map(({ storage }) => storage));
  const isImplied = shown.length === 0 && !isConfigWhole;
  const diskIds = isImplied ? storages.assumedStorageIds(isReplicated) : shown;
  const onDisks = diskIds.map((storage) => storages.register(storage, line, isReplicated));
  const onFiles = files.map(({ storage }) => storages.register(storage, line));

  const isListed = paste.topics.some(({ topic }) => topic === 'storages');
  // `local` exists even if `storage.cfg` does not list it.
  const isMissing = (storage: string) =>
    isListed && !isImplied && storage !== 'local' && !paste.storages.has(storage);
  const isUnclear = (storage: string) => isMissing(storage) || !storages.isUnderstood(storage);
  const unclear = [...diskIds, ...files.map(({ storage }) => storage)].find(isUnclear);
  if (unclear !== undefined)
    paste.flaws.push({ kind: 'unclear', guest: id, line, text: unclear.slice(0, 120) });

  // Proxmox VE does not start a guest from a storage that lacks its content type.
  const content = guest.type === 'ct' ? 'rootdir' : 'images';
  const unsuitable = shown
    .map((each) => paste.storages.get(each))
    .find((storage) => storage?.content?.includes(content) === false);
  if (unsuitable)
    paste.flaws.push({
      kind: 'state',
      line: unsuitable.line,
      text: `${unsuitable.id}: content ${unsuitable.content}`,
    });
  const skipped = disks.filter(
    ({ storage, skipsReplication }) =>
      isReplicated && skipsReplication && !isShared(storages.register(storage, line)),
  );
  const localResources: LocalResource[] = [
    ...ties,
    ...files.filter((_, at) => onFiles[at] && !isShared(onFiles[at])),
    ...skipped.map((disk) => ({ ...disk, kind: 'unreplicated' as const })),
  ];
  const areDisksKnown = !onDisks.includes(undefined) && onDisks.length <= STORAGES_MAX;
  const names = areDisksKnown ? onDisks.flatMap((storage) => storage?.id ?? []) : [];
  const fileStorages = onFiles.flatMap((storage) =>
    storage && isShared(storage) && !names.includes(storage.id) ? [storage.id] : [],
  );
  const unsavedDisks = disks.flatMap(({ key, skipsBackup }, at) =>
    skipsBackup
      ? [{ key: key.slice(0, 40), isSystem: (at === 0 && !key.startsWith('mp')) || undefined }]
      : [],
  );
  const isFlawed = paste.flaws.some((flaw) => flaw.guest === id && flaw.topic === undefined);
  return {
    storages: names,
    diskSizes: isConfigWhole && areDisksKnown ? diskSizesOf(requiredDisks, storages, line) : undefined,
    unsharedDisks: areDisksKnown ? unsharedDisksOf(requiredDisks, storages, line) : undefined,
    unflushedDisks: nonEmpty(needs?.unflushedDisks.slice(0, DISKS_MAX) ?? []),
    machine: needs?.machine,
    vlans: nonEmpty(
      vlans.slice(0, BRIDGES_MAX).map(({ bridge, tag }) => ({ bridge: safeName('storage', bridge), tag })),
    ),
    isStorageAssumed: (isImplied && names.length > 0) || undefined,
    isConfigRead: (isConfigWhole && areDisksKnown && !onFiles.includes(undefined) && !isFlawed) || undefined,
    ties: nonEmpty(
      localResources
        .slice(0, LOCAL_RESOURCES_MAX)
        .map(({ kind, key, value }) => ({ kind, key: key.slice(0, 40), value: value.slice(0, 120) })),
    ),
    unsavedDisks: nonEmpty(unsavedDisks.slice(0, LOCAL_RESOURCES_MAX)),
    fileStorages: nonEmpty(distinct(fileStorages).slice(0, STORAGES_MAX)),
    bridges: nonEmpty(distinct(bridges.map((bridge) => safeName('storage', bridge))).slice(0, BRIDGES_MAX)),
  };
}
