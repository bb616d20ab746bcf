import { withAliases } from '../../pve-cli/declaration.ts';
import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { apiCommand } from './api-version.ts';
import { defineCommands } from './define.ts';
import { extractConfigCommand } from './extract-config.ts';
import { listCommand } from './list.ts';
import { pruneBackupsCommand } from './prune-backups.ts';
import { scanCommands } from './scan.ts';
import { statusCommand } from './status.ts';
import { transferCommands } from './transfer.ts';
import { volumeCommands } from './volumes.ts';

/** Storage types whose scan command has an older alias, such as `zfsscan` for `scan zfs`. */
const SCANNED = ['cifs', 'glusterfs', 'iscsi', 'lvm', 'lvmthin', 'nfs', 'zfs'] as const;

export const pvesm: ToolProgram = toolProgram(
  {
    name: 'pvesm',
    commands: withAliases(
      [
        ...defineCommands,
        ...volumeCommands,
        listCommand,
        extractConfigCommand,
        pruneBackupsCommand,
        statusCommand,
        ...scanCommands,
        ...transferCommands,
        apiCommand,
      ],
      Object.fromEntries(SCANNED.map((type) => [`${type}scan`, `scan ${type}`])),
    ),
  },
  {
    availability: { role: 'pve' },
    summary: {
      de: 'Storages des Clusters und ihre Volumes',
      en: 'Storages of the cluster and their volumes',
    },
    manual: `NAME
       pvesm - manage storages and their volumes

SYNOPSIS
       pvesm status
       pvesm add zfspool NAME --pool POOL [--sparse 1] [--content images,rootdir] [--nodes LIST]
       pvesm add dir NAME --path PATH
       pvesm set | remove NAME
       pvesm list NAME [--vmid VMID]
       pvesm alloc NAME VMID FILENAME SIZE
       pvesm free | path VOLUME
       pvesm export VOLUME zfs FILE --snapshot NAME
       pvesm import VOLUME zfs FILE
       pvesm scan zfs | lvm
       pvesm scan nfs | cifs | iscsi SERVER
       pvesm extractconfig BACKUP
       pvesm prune-backups NAME [--keep-last N] [--keep-daily N] [--vmid VMID] [--dry-run 1]

DESCRIPTION
       A storage is an entry in /etc/pve/storage.cfg, so all nodes know its definition. That does
       not mean that they share its data: ZFS pools with the same name on two nodes are separate
       pools with separate contents. remove deletes only the entry and leaves the data in place.

       The simulator supports ZFS pools, directories, NFS and Ceph. Other storage types are not
       simulated yet.`,
  },
);
