/** Options of `pvesm add` and `set`. Options of unsimulated storage types are only recognised by name. */

import { DATACENTER_OPTIONS } from '../../../simulator/settings/datacenter-options.ts';
import { PRUNE_BACKUPS } from '../../../simulator/settings/retention.ts';
import { validateNodeName } from '../../pve-cli/cluster-nodes.ts';
import type { OptionDeclaration } from '../../pve-cli/declaration.ts';

export const STORAGE_TYPES: readonly string[] =
  'btrfs cephfs cifs dir esxi iscsi iscsidirect lvm lvmthin nfs pbs rbd zfs zfspool'.split(' ');

const CONTENT_TYPES = ['images', 'rootdir', 'vztmpl', 'iso', 'backup', 'snippets', 'none', 'import'];

const FLAGS = {
  'create-base-path': 'Make the directory when it is not there.',
  'create-subdirs': 'Fill the directory with those of its contents.',
  disable: 'Switch the storage off.',
  fuse: 'Mount CephFS through FUSE.',
  krbd: 'Let the kernel map the images.',
  mkdir: 'Make the directory, and those in it.',
  shared: 'All nodes see the same there.',
  'snapshot-as-volume-chain': 'Keep snapshots as a chain of images.',
  sparse: 'Let volumes take space only as they are written to.',
} as const;

const STRING_OPTIONS = {
  blocksize: 'Size of the blocks of new volumes.',
  'content-dirs': 'Other directories for some contents.',
  export: 'Directory that the NFS server exports.',
  format: 'Format of new images.',
  'fs-name': 'Name of the CephFS.',
  is_mountpoint: 'The directory counts only while something is mounted there.',
  'max-protected-backups': 'How many backups may be protected.',
  mountpoint: 'Where the data set is mounted.',
  path: 'Directory.',
  pool: 'Pool or data set.',
  preallocation: 'How new images are filled.',
  server: 'Name or address of the server.',
} as const;

/** Options of storage types that are not simulated. */
const UNSIMULATED =
  `authsupported base comstar_hg comstar_tg data-pool datastore domain encryption-key fingerprint iscsiprovider
  keyring lio_tpg master-pubkey monhost namespace nocow nowritecache options password port portal
  saferemove saferemove-stepsize saferemove_throughput share skip-cert-verification smbversion subdir tagged_only
  target thinpool username vgname zfs-base-path`.split(/\s+/);

function optionsOf(type: 'string' | 'boolean', words: Readonly<Record<string, string>>): OptionDeclaration[] {
  return Object.entries(words).map(([name, description]) => ({ name, type, description }));
}

export const DEFINITION_OPTIONS: readonly OptionDeclaration[] = [
  {
    name: 'content',
    type: 'string',
    isList: true,
    refuse: (word) =>
      CONTENT_TYPES.includes(word) ? undefined : `invalid format - invalid content type '${word}'`,
    description: 'What it may hold: images of VMs, rootdir of containers, …',
  },
  {
    name: 'nodes',
    type: 'string',
    isList: true,
    refuse: validateNodeName,
    description: 'Only for these nodes.',
  },
  { ...DATACENTER_OPTIONS.bwlimit, name: 'bwlimit', description: 'Limits for copies, in KiB/s.' },
  { ...PRUNE_BACKUPS, name: 'prune-backups', description: 'Which backups are kept.' },
  ...optionsOf('boolean', FLAGS),
  ...optionsOf('string', STRING_OPTIONS),
  ...UNSIMULATED.map(
    (name): OptionDeclaration => ({ name, type: 'string', description: 'Not simulated yet.' }),
  ),
];
