/** Processes a VM's disk and network options: validates and allocates disks, and generates MAC addresses. */
import type { GuestConfig } from '#simulator/guests/config.ts';
import { parseDiskEntry } from '#simulator/guests/disks.ts';
import { DRIVE_NAMES } from '#simulator/guests/vm-boot.ts';
import { completeCard } from '#simulator/guests/vm-card.ts';
import { cloudInitStorage, makeVmDisk, parseVolumeRequest } from '#simulator/guests/vm-disks.ts';
import { isNetworkCard } from '#simulator/settings/guest-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { freeVolume } from '#simulator/storage/allocate.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import type { VolumeId } from '#simulator/storage/types.ts';
import { fail, failParameter } from '../../pve-cli/errors.ts';
import { valueOrFail } from '../../pve-cli/storage-result.ts';
import type { Process } from '../../types.ts';
import { printVolumeCreated, requireStorage } from '../pvesm/arguments.ts';

interface DiskRequest {
  readonly vmid: string;
  readonly settings: GuestConfig;
  /** Default storage for new volumes. */
  readonly storage?: string;
}

/** Replaces the `cdrom` setting with the drive `ide2`, for which it is an alias. */
export function expandCdromAlias({ cdrom, ...settings }: GuestConfig): GuestConfig {
  if (cdrom === undefined) return settings;
  return { ...settings, ide2: readProperties(cdrom).media ? cdrom : `${cdrom},media=cdrom` };
}

function drivesOf(settings: GuestConfig): readonly string[] {
  return DRIVE_NAMES.filter((name) => settings[name] !== undefined).sort();
}

/**
 * Validates the requested disks before any volume is allocated.
 * @throws PveError if a disk is requested on a storage that does not exist or does not support VM images
 */
export function checkDisks(process: Process, { settings, storage }: DiskRequest): void {
  for (const key of drivesOf(settings)) {
    const { volume, options } = parseDiskEntry(key, settings[key] ?? '');
    const isFile = (id: string) =>
      storagesOf(process.ctx.world, process.host).some((one) => one.id === id && one.type === 'dir');
    const forCloudInit = cloudInitStorage(volume, storage);
    // On a directory storage, the cloud-init drive defaults to qcow2.
    const isQcow = forCloudInit !== undefined && isFile(forCloudInit) && options.format !== 'raw';
    if (options['import-from'] !== undefined || isQcow || volume.startsWith('/dev/'))
      fail(`qm --${key} ${settings[key]}: not simulated yet`);
    const asked = parseVolumeRequest(volume);
    if (!asked && forCloudInit === undefined) continue;
    const id =
      asked?.storage ?? (forCloudInit || storage) ?? fail('no storage ID specified (and no default storage)');
    const known = storagesOf(process.ctx.world, process.host).find((other) => other.id === id);
    const { content } = known ?? fail(`storage '${id}' does not exist`);
    if (!content.includes('images')) failParameter('storage', `storage '${id}' does not support vm images`);
  }
}

/** Adds a MAC address to each network card that lacks one. */
export function completeCards(process: Process, settings: GuestConfig): GuestConfig {
  return Object.fromEntries(
    Object.entries(settings).map(([key, value]) => [
      key,
      isNetworkCard(key) ? completeCard(process.ctx, process.host, value) : value,
    ]),
  );
}

/**
 * Sets up one disk and prints a message if a volume was allocated.
 * @throws PveError
 */
function makeDisk(
  process: Process,
  { vmid, settings, storage }: DiskRequest,
  key: string,
): [string, VolumeId[]] {
  const text = settings[key] ?? '';
  const { volume } = parseDiskEntry(key, text);
  const on = parseVolumeRequest(volume)
    ? (parseVolumeRequest(volume)?.storage ?? storage ?? '')
    : cloudInitStorage(volume, storage);
  if (on !== undefined) requireStorage(process, on);
  const disk = valueOrFail(
    makeVmDisk(process.ctx, process.host, vmid, {
      key,
      text,
      ...(storage === undefined ? {} : { storage }),
    }),
  );
  const { made } = disk;
  if (made !== undefined) {
    printVolumeCreated(process, made);
    process.out(`${key}: successfully created disk '${disk.text}'\n`);
  }
  return [disk.text, made === undefined ? [] : [made]];
}

/**
 * Allocates the volumes of all disks and returns the settings to store.
 * @throws PveError after freeing any volumes already allocated
 */
export function makeDisks(process: Process, wanted: DiskRequest): GuestConfig {
  const made: VolumeId[] = [];
  const disks: Record<string, string> = {};
  try {
    for (const key of drivesOf(wanted.settings)) {
      const [text, volumes] = makeDisk(process, wanted, key);
      disks[key] = text;
      made.push(...volumes);
    }
  } catch (error) {
    for (const volume of made) freeVolume(process.ctx, process.host, volume);
    throw error;
  }
  return { ...wanted.settings, ...disks };
}
