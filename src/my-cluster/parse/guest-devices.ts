/** Extracts the node resources that a guest's settings depend on: disks, files, devices and bridges. */
import { guestOption, optionProperties } from '#simulator/settings/guest-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { parseBoolean } from '#simulator/settings/values.ts';
import type { LocalResource } from '../inventory.ts';
import type { GuestNeeds } from './paste.ts';

const VOLUME = /^([a-z][\w.-]*):(?!\/\/)\S/i;
/** Keys that look like a disk or a device, or that can add one. */
const DEVICE_LIKE =
  /^(?:args$|rootfs|(?:scsi|virtio|sata|ide|mp|dev|usb|serial|parallel)\d|efidisk|tpmstate|host(?:pci|usb)|virtiofs|nvme|lxc\.(?:hook|include|mount\.fstab|rootfs|net))/;
/** Matches a value that names a volume or a host path, to detect unknown settings that depend on such a resource. */
const UNKNOWN_RESOURCE = /^(?:\w+=)?(?:\/(?:dev|mnt)\/|[\w.-]+:(?:\d+\/)?(?:vm|base|subvol)-\d+-)/;
/** A remark that someone has typed after a value. */
const REMARK = / +[#<←].*/;
const MACHINE_VERSION = /\b(?:pc|q35|i440fx|virt)-(\d{1,2}\.\d{1,2})\b/;
const UNUSED_AT_START = /^(?:unused\d+|description|lxc\..*)$/;
/** Devices that every host has. */
const COMMON_PATH = /^\/(?:dev\/(?:net|fuse|kmsg|u?random|null|zero)|proc|sys|lib\/modules)\b/;
const COMMON_NUMBERS = /^(?:a\b|c (?:10:2(?:00|29)|1:\d+) )/;

function mainOption(value: string, defaultKey: string): string {
  return readProperties(value, { defaultKey })[defaultKey] ?? '';
}

/**
 * Whether a setting has a boolean that Proxmox VE refuses. Other checks are left out, because pasted values are often
 * masked or come from another release.
 */
function hasInvalidBoolean(key: string, value: string): boolean {
  const { type, format } = guestOption(key) ?? {};
  if (type === 'boolean') return parseBoolean(value.split(' ')[0]) === undefined;
  return (
    format !== undefined &&
    Object.entries(readProperties(value.split(' ')[0], format)).some(
      ([name, text]) => format.properties?.[name]?.type === 'boolean' && parseBoolean(text) === undefined,
    )
  );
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
  const { file, volume, media, replicate, backup, shared, size, cache } = optionProperties(
    key,
    value.replace(REMARK, ''),
  );
  const source = file ?? volume ?? '';
  const storage = VOLUME.exec(source)?.[1];
  const isCloudInit = /[:-]cloudinit\b/.test(source);
  const isCdrom = media === 'cdrom' && !isCloudInit;
  if (cache === 'unsafe' && media !== 'cdrom') needs.unflushedDisks.push(key);
  if (storage && isCdrom) needs.files.push({ kind: 'iso', key, value: source, storage });
  else if (storage) {
    const skips = (flag: string | undefined) => parseBoolean(flag) === false && !isCloudInit;
    needs.disks.push({
      key,
      value: source,
      storage,
      skipsReplication: skips(replicate),
      skipsBackup: skips(backup),
      size,
    });
  } else if (source === 'cdrom') needs.ties.push({ kind: 'device', key, value: source });
  else if (!source.startsWith('/')) return source === 'none';
  else if (!parseBoolean(shared))
    needs.ties.push({ kind: isCdrom && source.startsWith('/dev/') ? 'device' : 'path', key, value: source });
  return true;
}

function addSnippets(needs: GuestNeeds, key: string, value: string): boolean {
  return Object.values(readProperties(value, { defaultKey: 'volume' })).every((volume) => {
    const storage = VOLUME.exec(volume)?.[1];
    if (storage) needs.files.push({ kind: 'snippet', key, value: volume, storage });
    return storage !== undefined;
  });
}

/** Classifies a device setting. `none` means that it is understood and needs no local resource. */
function deviceKind(key: string, value: string): LocalResource['kind'] | 'none' | undefined {
  const isMapped = readProperties(value).mapping !== undefined;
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
  const { bridge, tag, trunks, ip, ip6 } = readProperties(value.replace(REMARK, ''));
  if (bridge) needs.bridges.push(bridge);
  if (bridge && tag) needs.vlans.push({ bridge, tag: Number(tag) });
  // Of a range, only the ends are compared.
  if (bridge) for (const id of trunks?.match(/\d+/g) ?? []) needs.vlans.push({ bridge, tag: Number(id) });
  needs.addresses.push(...[ip, ip6].filter((address) => address !== undefined));
}

function addSetting(needs: GuestNeeds, key: string, value: string): boolean {
  if (guestOption(key)?.device === 'disk') return addDrive(needs, key, value);
  if (key === 'hookscript' || key === 'cicustom') return addSnippets(needs, key, value);
  if (/^(?:net|ipconfig)\d+$/.test(key)) addNetwork(needs, value);
  if (key === 'machine') needs.machine = MACHINE_VERSION.exec(value)?.[1];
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
  const needs: GuestNeeds = {
    disks: [],
    files: [],
    ties: [],
    bridges: [],
    vlans: [],
    addresses: [],
    unflushedDisks: [],
  };
  const unclear = settings
    .toSorted((one, other) => rank(one) - rank(other))
    .flatMap(([key, value]) =>
      addSetting(needs, key, value) && !hasInvalidBoolean(key, value) ? [] : [key],
    );
  // Drop the `lxc.cgroup` permissions if a device is also mounted, because they only repeat that device.
  const mounts = needs.ties.filter(({ key }) => !key.startsWith('lxc.cgroup'));
  if (mounts.some(({ kind }) => kind === 'device')) needs.ties = mounts;
  return { needs, unclear };
}
