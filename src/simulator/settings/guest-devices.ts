/** The properties of guests' disks, mount points and network cards (qm.conf(5), pct.conf(5)). */
import type { PropertyFormat, Schema } from './property-string.ts';
import {
  each,
  formatted,
  INTEGER,
  integer,
  NUMBER,
  OFF,
  ON,
  oneOf,
  propertyString,
  REQUIRED_TEXT,
  TEXT,
} from './schemas.ts';
import { parseSize } from './values.ts';

const size: Schema = {
  ...TEXT,
  verify: (text) =>
    parseSize(text) === undefined ? `value does not look like a valid disk size: ${text}` : undefined,
};

const DISK_ALIASES = {
  volume: { of: 'file' },
  ...Object.fromEntries(
    ['bps_rd', 'bps_wr', 'iops_rd', 'iops_wr'].map((name) => [
      `${name}_length`,
      { of: `${name}_max_length` },
    ]),
  ),
};

function image(properties: PropertyFormat['properties']) {
  const common = {
    file: REQUIRED_TEXT,
    format: oneOf('raw qcow qed qcow2 vmdk cloop'),
    'import-from': TEXT,
    size,
  };
  return propertyString({ ...common, ...properties }, 'file', DISK_ALIASES);
}

/** Expands the names of I/O limits: `*` stands for both directions, reading and writing. */
function limits(names: string): string {
  return ['', '_rd', '_wr'].map((direction) => names.replaceAll('*', direction)).join(' ');
}

const DRIVE = {
  aio: oneOf('native threads io_uring'),
  backup: ON,
  cache: oneOf('none writethrough writeback unsafe directsync'),
  detect_zeroes: ON,
  discard: oneOf('ignore on'),
  media: oneOf('cdrom disk'),
  replicate: ON,
  rerror: oneOf('ignore report stop'),
  serial: TEXT,
  shared: OFF,
  snapshot: OFF,
  werror: oneOf('enospc ignore report stop'),
  ...each(limits('bps* bps*_max_length iops* iops*_max iops*_max_length'), INTEGER),
  ...each(limits('mbps* mbps*_max'), NUMBER),
};

export const IDE = image({ ...DRIVE, ssd: OFF, wwn: TEXT, model: TEXT });
export const SATA = image({ ...DRIVE, ssd: OFF, wwn: TEXT });
export const SCSI = image({
  ...DRIVE,
  ...each('iothread ro scsiblock ssd', OFF),
  ...each('product vendor wwn', TEXT),
  queues: integer(2),
});
export const VIRTIO = image({ ...DRIVE, iothread: OFF, ro: OFF });
export const EFI_DISK = image({ efitype: oneOf('2m 4m'), 'ms-cert': TEXT, 'pre-enrolled-keys': OFF });
export const TPM_STATE = image({ version: oneOf('v1.2 v2.0') });

const VOLUME = { ...each('acl quota ro shared', OFF), idmap: TEXT, mountoptions: TEXT, replicate: ON, size };
const MOUNT = { ...VOLUME, backup: OFF, keepattrs: OFF, mp: REQUIRED_TEXT };
export const ROOT_DISK = propertyString({ ...VOLUME, volume: REQUIRED_TEXT }, 'volume');
export const MOUNT_POINT = propertyString({ ...MOUNT, volume: REQUIRED_TEXT }, 'volume');

/** A disk of any kind, with its volume as `file`. For defaults, ask the option itself. */
export const ANY_DISK = image({
  ...MOUNT,
  ...SCSI.format.properties,
  ...EFI_DISK.format.properties,
  ...TPM_STATE.format.properties,
  mp: TEXT,
});

const BYTE = '(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)';
const IPV4 = `${BYTE}(?:\\.${BYTE}){3}`;
const gw = formatted('IPv4 address', new RegExp(`^${IPV4}$`));
const gw6 = formatted('IPv6 address', /^[\da-f]*:[\da-f:]*$/i);
const ip = formatted(
  'ipv4 network configuration',
  new RegExp(`^(?:dhcp|manual|${IPV4}/(?:[89]|[12]\\d|3[0-2]))$`),
);
const ip6 = formatted('ipv6 network configuration', /^(?:auto|dhcp|manual|[\da-f]*:[\da-f:]*\/\d{1,3})$/i);
export const IP_CONFIG = propertyString({
  ip,
  ip6,
  gw: { ...gw, requires: 'ip' },
  gw6: { ...gw6, requires: 'ip6' },
});

export const MAC = formatted('unicast MAC address', /^[a-f0-9][02468ace](?::[a-f0-9]{2}){5}$/i);
const CARD = {
  bridge: TEXT,
  firewall: OFF,
  link_down: OFF,
  rate: NUMBER,
  tag: integer(1, 4094),
  trunks: TEXT,
};
const MODELS = `e1000 e1000-82540em e1000-82544gc e1000-82545em e1000e i82551 i82557b i82559er ne2k_isa ne2k_pci pcnet
  rtl8139 virtio vmxnet3`;

export const VM_CARD = propertyString(
  {
    ...CARD,
    model: { ...oneOf(MODELS), isRequired: true },
    macaddr: MAC,
    mtu: integer(1, 65520),
    queues: integer(0, 64),
  },
  'model',
  each(MODELS, { of: 'macaddr', keyAs: 'model' }),
);
export const CONTAINER_CARD = propertyString({
  ...CARD,
  name: REQUIRED_TEXT,
  'host-managed': OFF,
  hwaddr: MAC,
  mtu: integer(64, 65535),
  type: oneOf('veth'),
  gw,
  gw6,
  ip,
  ip6,
});
