/** Extracts the node resources that a guest's settings depend on: disks, files, devices and bridges. */
import { readProperties } from '../../simulator/settings/property-string.ts';
import type { LocalResource } from '../inventory.ts';
import type { GuestNeeds } from './paste.ts';

const DISK_KEY = /^(?:rootfs|(?:scsi|virtio|sata|ide|mp|efidisk|tpmstate)\d+)$/;
const VOLUME = /^([a-z][\w.-]*):(?!\/\/)\S/i;
/** Keys that look like a disk or a device, or that can add one. */
const DEVICE_LIKE =
  /^(?:args$|rootfs|(?:scsi|virtio|sata|ide|mp|dev|usb|serial|parallel)\d|efidisk|tpmstate|host(?:pci|usb)|virtiofs|nvme|lxc\.(?:hook|include|mount\.fstab|rootfs|net))/;
/** Matches a value that names a volume or a host path, to detect unknown settings that depend on such a resource. */
const UNKNOWN_RESOURCE = /^(?:\w+=)?(?:\/(?:dev|mnt)\/|[\w.-]+:(?:\d+\/)?(?:vm|base|subvol)-\d+-)/;
const UNUSED_AT_START = /^(?:unused\d+|description|lxc\..*)$/;
/** Devices that every host has. */
const COMMON_PATH = /^\/(?:dev\/(?:net|fuse|kmsg|u?random|null|zero)|proc|sys|lib\/modules)\b/;
const COMMON_NUMBERS = /^(?:a\b|c (?:10:2(?:00|29)|1:\d+) )/;

/** Returns the main option of a property string: the one with a key in `names`, or else the one without a key. */
function mainOption(value: string, names: string): string {
  const named = new RegExp(`(?:^|,)(?:${names})=([^,]*)`).exec(value)?.[1];
  return named ?? value.split(',').find((option) => !option.includes('=')) ?? '';
}

export function isDeviceLike(text: string): boolean {
  return DEVICE_LIKE.test(text);
}

/** Returns a setting's sort rank: the system disk first; firmware disks, mount points and cloud-init drives last. */
function rank([key, value]: readonly [string, string]): number {
  if (/^(?:efidisk|tpmstate|mp)/.test(key) || value.includes('cloudinit')) return 2;
  return /^(?:rootfs|[a-z]+0)$/.test(key) ? 0 : 1;
}

/** Records the storage, file or device that a drive needs. Returns whether the setting was understood. */
function addDrive(needs: GuestNeeds, key: string, value: string): boolean {
  const source = mainOption(value, 'file|volume');
  const storage = VOLUME.exec(source)?.[1];
  const isCloudInit = /[:-]cloudinit\b/.test(source);
  const isCdrom = /\bmedia=cdrom\b/.test(value) && !isCloudInit;
  if (storage && isCdrom) needs.files.push({ kind: 'iso', key, value: source, storage });
  else if (storage) {
    const skipsReplication = /\breplicate=(?:0|no|off|false)\b/.test(value) && !isCloudInit;
    // A container's mount point is excluded from backups unless it has `backup=1`.
    const skipsBackup = key.startsWith('mp')
      ? !/\bbackup=(?:1|yes|on|true)\b/.test(value)
      : /\bbackup=(?:0|no|off|false)\b/.test(value) && !isCloudInit;
    needs.disks.push({
      key,
      value: source,
      storage,
      skipsReplication,
      skipsBackup,
      size: /\bsize=([\w.]+)/.exec(value)?.[1],
    });
  } else if (source === 'cdrom') needs.ties.push({ kind: 'device', key, value: source });
  else if (!source.startsWith('/')) return source === 'none';
  else if (!/\bshared=(?:1|yes|on|true)\b/.test(value))
    needs.ties.push({ kind: isCdrom && source.startsWith('/dev/') ? 'device' : 'path', key, value: source });
  return true;
}

function addSnippets(needs: GuestNeeds, key: string, value: string): boolean {
  return value.split(',').every((option) => {
    const volume = option.replace(/^\w+=/, '');
    const storage = VOLUME.exec(volume)?.[1];
    if (storage) needs.files.push({ kind: 'snippet', key, value: volume, storage });
    return storage !== undefined;
  });
}

/** Classifies a device setting. `none` means that it is understood and needs no local resource. */
function deviceKind(key: string, value: string): LocalResource['kind'] | 'none' | undefined {
  const isMapped = /(?:^|,)mapping=/.test(value);
  if (/^hostpci\d+$/.test(key)) return isMapped ? 'mapping' : 'pci';
  if (/^usb\d+$/.test(key))
    return isMapped ? 'mapping' : /^spice$/i.test(mainOption(value, 'host')) ? 'none' : 'usb';
  if (/^virtiofs\d+$/.test(key)) return 'mapping';
  if (/^(?:serial|parallel)\d+$/.test(key)) return value === 'socket' ? 'none' : 'device';
  if (/^dev\d+$/.test(key)) return COMMON_PATH.test(mainOption(value, 'path')) ? 'none' : 'device';
  if (key === 'rng0') return value.includes('/dev/hwrng') ? 'device' : 'none';
  if (/^lxc\.cgroup2?\.devices\.allow$/.test(key)) return COMMON_NUMBERS.test(value) ? 'none' : 'device';
  if (key !== 'lxc.mount.entry') return undefined;
  if (!value.startsWith('/') || COMMON_PATH.test(value)) return 'none';
  return value.startsWith('/dev/') ? 'device' : 'path';
}

function addNetwork(needs: GuestNeeds, value: string): void {
  const { bridge, tag, ip, ip6 } = readProperties(value);
  if (bridge) needs.bridges.push(bridge);
  if (bridge && tag) needs.vlans.push({ bridge, tag: Number(tag) });
  needs.addresses.push(...[ip, ip6].filter((address) => address !== undefined));
}

function addSetting(needs: GuestNeeds, key: string, value: string): boolean {
  if (DISK_KEY.test(key)) return addDrive(needs, key, value);
  if (key === 'hookscript' || key === 'cicustom') return addSnippets(needs, key, value);
  if (/^(?:net|ipconfig)\d+$/.test(key)) addNetwork(needs, value);
  const kind = deviceKind(key, value);
  if (kind === undefined)
    return !isDeviceLike(key) && (UNUSED_AT_START.test(key) || !UNKNOWN_RESOURCE.test(value));
  if (kind !== 'none')
    needs.ties.push({ kind, key, value: key === 'lxc.mount.entry' ? (value.split(' ')[0] ?? '') : value });
  return true;
}

/**
 * Returns the resources that a guest's settings need. `unclear` lists the keys that could matter but were not
 * understood.
 */
export function needsOf(settings: readonly (readonly [string, string])[]): {
  needs: GuestNeeds;
  unclear: string[];
} {
  const needs: GuestNeeds = { disks: [], files: [], ties: [], bridges: [], vlans: [], addresses: [] };
  const unclear = settings
    .toSorted((one, other) => rank(one) - rank(other))
    .flatMap(([key, value]) => (addSetting(needs, key, value) ? [] : [key]));
  // Drop the `lxc.cgroup` permissions if a device is also mounted, because they only repeat that device.
  const mounts = needs.ties.filter(({ key }) => !key.startsWith('lxc.cgroup'));
  if (mounts.some(({ kind }) => kind === 'device')) needs.ties = mounts;
  return { needs, unclear };
}
