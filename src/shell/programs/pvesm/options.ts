/** Options of `pvesm add` and `set`. Options of unsimulated storage types are only recognised by name. */

import { DATACENTER_OPTIONS } from '#simulator/settings/datacenter-options.ts';
import type { Schema } from '#simulator/settings/property-string.ts';
import { PRUNE_BACKUPS } from '#simulator/settings/retention.ts';
import { each, INTEGER, integer, oneOf, TEXT } from '#simulator/settings/schemas.ts';
import { validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';
import { unsimulatedOption } from '../../pve-cli/unsimulated.ts';

export const STORAGE_TYPES: readonly string[] =
  'btrfs cephfs cifs dir esxi iscsi iscsidirect lvm lvmthin nfs pbs rbd zfs zfspool'.split(' ');

const CONTENT_TYPES = ['images', 'rootdir', 'vztmpl', 'iso', 'backup', 'snippets', 'none', 'import'];

const FLAGS = {
  'create-base-path': "Create the storage's base directory if it does not exist.",
  'create-subdirs': 'Create a subdirectory for each content type in the base directory.',
  disable: 'Disable the storage without removing it.',
  fuse: 'Mount CephFS through FUSE instead of the kernel client.',
  krbd: "Access Ceph RBD images through the kernel module instead of QEMU's own client.",
  mkdir:
    'Create the base directory and its subdirectories. Deprecated: use --create-base-path and --create-subdirs.',
  shared: 'Declare that all nodes see the same data on this storage. This does not share the data by itself.',
  'snapshot-as-volume-chain': 'Store VM snapshots as a chain of separate volumes.',
  sparse: 'Use thin provisioning: ZFS volumes take up space only as data is written.',
} as const;

const VALUE_OPTIONS = {
  blocksize: 'Block size of new ZFS volumes, such as 16k.',
  'content-dirs': 'Custom subdirectories for content types, such as backup=my/backups.',
  export: 'Directory that the NFS server exports.',
  format: 'Default format of new disk images, such as raw or qcow2.',
  'fs-name': 'Name of the CephFS.',
  is_mountpoint: 'Treat the storage as offline unless a file system is mounted at its path.',
  'max-protected-backups': 'Maximum number of protected backups per guest.',
  mountpoint: "Path at which the storage's ZFS dataset is mounted.",
  path: "Path of the storage's directory on the node.",
  pool: 'ZFS pool or dataset, or Ceph pool, that holds the volumes.',
  preallocation: 'How much of a new image file is allocated in advance: off, metadata, falloc or full.',
  server: 'Host name or IP address of the storage server.',
} as const;

/** Options of storage types that are not simulated. */
const UNSIMULATED = `authsupported base comstar_hg comstar_tg data-pool datastore domain encryption-key fingerprint iscsiprovider
  keyring lio_tpg master-pubkey monhost namespace nocow nowritecache options password port portal
  saferemove saferemove-stepsize saferemove_throughput share skip-cert-verification smbversion subdir tagged_only
  target thinpool username vgname zfs-base-path`;

/** Options that Proxmox VE 9 removed, most of them with GlusterFS. */
const REMOVED = ['maxfiles', 'server2', 'transport', 'volume'];

export const VOLUME_FORMAT = oneOf('raw qcow2 subvol vmdk');
export const FINGERPRINT = { ...TEXT, pattern: /^(?:[\da-f]{2}:){31}[\da-f]{2}$/i };

/** The options that do not take just any text. */
const SCHEMAS: Readonly<Record<string, Schema>> = {
  fingerprint: FINGERPRINT,
  format: VOLUME_FORMAT,
  'max-protected-backups': integer(-1),
  port: integer(1, 65535),
  preallocation: oneOf('off metadata falloc full'),
  'saferemove-stepsize': { ...oneOf('1 2 4 8 16 32'), ...INTEGER },
  smbversion: oneOf('default 2.0 2.1 3 3.0 3.11'),
  ...each<Schema>('nocow nowritecache saferemove skip-cert-verification tagged_only', { type: 'boolean' }),
};

function optionsOf(type: 'string' | 'boolean', words: Readonly<Record<string, string>>): OptionDeclaration[] {
  return Object.entries(words).map(([name, description]) => ({ name, type, ...SCHEMAS[name], description }));
}

export const DEFINITION_OPTIONS: readonly OptionDeclaration[] = [
  {
    name: 'content',
    type: 'string',
    isList: true,
    refuse: (word) =>
      CONTENT_TYPES.includes(word) ? undefined : `invalid format - invalid content type '${word}'`,
    description:
      'Content types that the storage may hold, such as images (VM disks), rootdir (containers) or backup.',
  },
  {
    name: 'nodes',
    type: 'string',
    isList: true,
    refuse: validateNodeName,
    description: 'Nodes on which the storage is available, separated by commas. The default is all nodes.',
  },
  {
    ...DATACENTER_OPTIONS.bwlimit,
    name: 'bwlimit',
    description: 'Bandwidth limits in KiB/s for each kind of operation, such as restore=51200.',
  },
  {
    ...PRUNE_BACKUPS,
    name: 'prune-backups',
    description: 'Retention rules for the backups on this storage, such as keep-last=3,keep-weekly=4.',
  },
  ...optionsOf('boolean', FLAGS),
  ...optionsOf('string', VALUE_OPTIONS),
  ...optionsOf('string', each(UNSIMULATED, 'Not simulated yet.')),
  ...REMOVED.map((name) => ({ ...unsimulatedOption(name), until: '9' })),
];
