/** Builds the QEMU options for a VM's drives (`print_drivedevice_full` and `Blockdev.pm` of qemu-server). */

import type { GuestConfig } from '#simulator/guests/config-text.ts';
import { type GuestDisk, parseDiskEntry } from '#simulator/guests/disks.ts';
import { bootOrder, DRIVE_NAMES } from '#simulator/guests/vm-boot.ts';
import { contentSha256 } from '#simulator/os/checksums.ts';
import { isOn } from '#simulator/settings/values.ts';
import { fail } from '../../../pve-cli/errors.ts';

/** One option, with its value if it has one. */
export type KvmOption = readonly [name: string, value?: string];

interface DriveContext {
  readonly config: GuestConfig;
  /** Resolves a volume to its path on this host. */
  readonly pathOf: (volume: string) => string;
}

/** The simulated disk options, including those that only Proxmox VE uses and QEMU never sees. */
const KNOWN_OPTIONS = ['backup', 'discard', 'iothread', 'media', 'replicate', 'size', 'ssd'];
/** The boot index of the first boot device. */
const FIRST_BOOT_INDEX = 100;
/** Disks per controller of the default type, LSI. */
const LSI_DISKS = 7;
const VIRTIO_DISKS = 6;

/**
 * Returns a device's boot index suffix, such as `,bootindex=100`, or an empty string if it is not in the boot order.
 */
export function bootIndex(config: GuestConfig, key: string): string {
  const at = bootOrder(config).indexOf(key);
  return at < 0 ? '' : `,bootindex=${FIRST_BOOT_INDEX + at}`;
}

function hex(number: number): string {
  return `0x${number.toString(16)}`;
}

/** The address of a device on a PCI bus. */
export function pciAddress(bus: number, slot: number): string {
  return `bus=pci.${bus},addr=${hex(slot)}`;
}

function numberOf(key: string): number {
  return Number(/\d+$/.exec(key)?.[0]);
}

/**
 * The VM's drives in the order in which QEMU receives them.
 * @throws PveError if one is not simulated
 */
function drivesOf(config: GuestConfig): readonly GuestDisk[] {
  const drives = DRIVE_NAMES.flatMap((key) =>
    config[key] === undefined ? [] : [parseDiskEntry(key, config[key])],
  );
  for (const { key, options, isCdrom } of drives) {
    const unsimulated = Object.keys(options).find((option) => !KNOWN_OPTIONS.includes(option));
    const isKnown = /^(?:scsi|virtio[0-5]$)/.test(key) || (isCdrom && key.startsWith('ide'));
    if (!isKnown || unsimulated !== undefined)
      fail(
        `qm showcmd with ${key}${unsimulated === undefined ? '' : ` and ${unsimulated}`}: not simulated yet`,
      );
  }
  return drives;
}

/** The blockdev driver options for a device, a file or an RBD image. QEMU accesses RBD without the kernel. */
function driverOptions(path: string): Readonly<Record<string, string>> {
  const [, pool, image] = /^rbd:([^/]+)\/([^:]+):/.exec(path) ?? [];
  if (pool !== undefined && image !== undefined)
    return { conf: '/etc/pve/ceph.conf', driver: 'rbd', image, pool, user: 'admin' };
  return { aio: 'io_uring', driver: path.startsWith('/dev/') ? 'host_device' : 'file', filename: path };
}

function sorted(node: object): object {
  return Object.fromEntries(Object.entries(node).sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** A drive's chain of block nodes: throttle, format, device. Keys are sorted as in Perl's canonical JSON. */
function blockNodes({ key, volume, options, isCdrom }: GuestDisk, path: string): string {
  const hash = contentSha256(`drive=${key},volid=${volume}`).slice(0, 30);
  const isDiscarding = options.discard === 'on';
  const writes = isCdrom
    ? {}
    : { 'detect-zeroes': isDiscarding ? 'unmap' : 'on', discard: isDiscarding ? 'unmap' : 'ignore' };
  const cache = { direct: !isCdrom, 'no-flush': false };
  const device = sorted({
    ...driverOptions(path),
    cache,
    ...writes,
    'node-name': `e${hash}`,
    'read-only': isCdrom,
  });
  const format = {
    cache,
    ...writes,
    driver: 'raw',
    file: device,
    'node-name': `f${hash}`,
    'read-only': isCdrom,
  };
  return JSON.stringify({
    ...writes,
    driver: 'throttle',
    file: format,
    'node-name': `drive-${key}`,
    'read-only': isCdrom,
    'throttle-group': `throttle-drive-${key}`,
  });
}

function hasIoThread(config: GuestConfig, { key, options }: GuestDisk): boolean {
  return isOn(options.iothread) && (key.startsWith('virtio') || config.scsihw === 'virtio-scsi-single');
}

function threadOf({ key }: GuestDisk): string {
  return `iothread-${key.replace('scsi', 'virtioscsi')}`;
}

/** The I/O threads and throttle groups that the drives refer to. */
export function driveObjects(config: GuestConfig): readonly KvmOption[] {
  return drivesOf(config).flatMap((drive): KvmOption[] => {
    if (drive.volume === 'none') return [];
    const limits = { id: `throttle-drive-${drive.key}`, limits: {}, 'qom-type': 'throttle-group' };
    return [
      ...(hasIoThread(config, drive) ? [['-object', `iothread,id=${threadOf(drive)}`] as const] : []),
      ['-object', JSON.stringify(limits)],
    ];
  });
}

/** Returns the controller's option if this SCSI disk is the first on it, otherwise an empty list. */
function controller(config: GuestConfig, drive: GuestDisk): KvmOption[] {
  const number = numberOf(drive.key);
  switch (config.scsihw) {
    case 'virtio-scsi-single': {
      const thread = hasIoThread(config, drive) ? `,iothread=${threadOf(drive)}` : '';
      return [['-device', `virtio-scsi-pci,id=virtioscsi${number},${pciAddress(3, number + 1)}${thread}`]];
    }
    case 'virtio-scsi-pci': {
      const first = drivesOf(config).find(({ key }) => key.startsWith('scsi'));
      return first?.key === drive.key ? [['-device', `virtio-scsi-pci,id=scsihw0,${pciAddress(0, 5)}`]] : [];
    }
    case undefined:
    case 'lsi': {
      const at = Math.floor(number / LSI_DISKS);
      const onSame = drivesOf(config).find(
        ({ key }) => key.startsWith('scsi') && Math.floor(numberOf(key) / LSI_DISKS) === at,
      );
      return onSame?.key === drive.key ? [['-device', `lsi,id=scsihw${at},${pciAddress(0, 5 + at)}`]] : [];
    }
    default:
      return fail(`qm showcmd with ${config.scsihw}: not simulated yet`);
  }
}

/** The address of a SCSI disk on its controller. */
function scsiAddress({ scsihw }: GuestConfig, number: number): string {
  if (scsihw === 'virtio-scsi-single') return `bus=virtioscsi${number}.0,channel=0,scsi-id=0,lun=${number}`;
  if (scsihw === 'virtio-scsi-pci') return `bus=scsihw0.0,channel=0,scsi-id=0,lun=${number}`;
  return `bus=scsihw${Math.floor(number / LSI_DISKS)}.0,scsi-id=${number % LSI_DISKS}`;
}

function device(config: GuestConfig, drive: GuestDisk): string {
  const { key, options, volume } = drive;
  const number = numberOf(key);
  const boot = bootIndex(config, key);
  if (key.startsWith('ide')) {
    const medium = volume === 'none' ? '' : `drive=drive-${key},`;
    return `ide-cd,bus=ide.${Math.floor(number / 2)},unit=${number % 2},${medium}id=${key}${boot}`;
  }
  if (key.startsWith('virtio')) {
    const thread = hasIoThread(config, drive) ? `,iothread=${threadOf(drive)}` : '';
    const address = pciAddress(0, 10 + (number % VIRTIO_DISKS));
    return `virtio-blk-pci,drive=drive-${key},id=${key},${address}${thread}${boot},write-cache=on`;
  }
  const rotation = isOn(options.ssd) ? ',rotation_rate=1' : '';
  const ids = `drive=drive-${key},id=${key},device_id=drive-${key}`;
  return `scsi-hd,${scsiAddress(config, number)},${ids}${rotation}${boot},write-cache=on`;
}

/** Controllers, block nodes and devices of all drives. */
export function driveDevices({ config, pathOf }: DriveContext): readonly KvmOption[] {
  return drivesOf(config).flatMap((drive): KvmOption[] => [
    ...(drive.key.startsWith('scsi') ? controller(config, drive) : []),
    ...(drive.volume === 'none' ? [] : [['-blockdev', blockNodes(drive, pathOf(drive.volume))] as const]),
    ['-device', device(config, drive)],
  ]);
}
