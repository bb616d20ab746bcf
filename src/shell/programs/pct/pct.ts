import { CT } from '../../../simulator/guests/kinds.ts';
import { withAliases } from '../../pve-cli/declaration.ts';
import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { unsimulatedCommand } from '../../pve-cli/unsimulated.ts';
import { migrateCommand } from '../guest/migrate.ts';
import { powerCommands } from '../guest/power.ts';
import { remoteMigrateCommand } from '../guest/remote-migrate.ts';
import { snapshotCommands } from '../guest/snapshot.ts';
import { templateCommand } from '../guest/template.ts';
import { changeCommands } from './change.ts';
import { checkpointCommands } from './checkpoint.ts';
import { cloneCommand } from './clone.ts';
import { consoleCommand } from './console.ts';
import { createCommand } from './create.ts';
import { execCommands } from './exec.ts';
import { mountCommands } from './mount.ts';
import { queryCommands } from './queries.ts';
import { rescanCommand } from './rescan.ts';
import { resizeCommand } from './resize.ts';
import { restoreCommand } from './restore.ts';
import { volumeCommands } from './volume.ts';

export const pct: ToolProgram = toolProgram(
  {
    name: 'pct',
    commands: withAliases(
      [
        createCommand,
        restoreCommand,
        cloneCommand,
        templateCommand(CT),
        ...changeCommands,
        resizeCommand,
        ...volumeCommands,
        ...queryCommands,
        ...snapshotCommands(CT),
        ...powerCommands(CT),
        migrateCommand(CT),
        ...execCommands,
        consoleCommand,
        ...mountCommands,
        rescanCommand,
        ...checkpointCommands,
        remoteMigrateCommand(CT),
        unsimulatedCommand('pct', 'PVE::CLI::pct', 'cpusets'),
      ],
      { move_volume: 'move-volume' },
    ),
  },
  {
    availability: { role: 'pve' },
    summary: {
      de: 'Container anlegen, starten, beenden und betreten',
      en: 'Create, start, stop and enter containers',
    },
    manual: `NAME
       pct - look after the containers of this node

SYNOPSIS
       pct list
       pct status | config | df VMID
       pct create VMID TEMPLATE [--hostname NAME] [--rootfs STORAGE:GIB] [--memory MIB] [--net0 CARD]
       pct set VMID …
       pct start | stop | shutdown | reboot VMID
       pct enter VMID
       pct exec VMID -- COMMAND
       pct console VMID
       pct mount | unmount VMID
       pct rescan [--vmid VMID]
       pct push VMID FILE PATH, pct pull VMID PATH FILE
       pct snapshot | rollback | delsnapshot VMID NAME, pct listsnapshot VMID
       pct clone VMID NEWID
       pct template VMID
       pct resize VMID rootfs +4G
       pct move-volume VMID rootfs STORAGE [--delete]
       pct restore VMID BACKUP [--storage STORAGE]
       pct destroy VMID [--purge] [--force]

DESCRIPTION
       A container shares the kernel of its node. On a ZFS pool its files lie in a data set that the node mounts, so they
       can be read there too. On a storage that is a directory they lie in an image, which has no snapshots and no
       replication; mount shows them. pveam list shows the templates that containers are made from.

       Only containers whose file lies in this node's directory below /etc/pve can be addressed here. One that HA looks
       after is not started or stopped by pct: the request is handed on, and the HA manager does it in its next rounds.

       Each container writes the time into /root/heartbeat every second, as seconds since 1970: what is missing there
       after a failure was lost. Networks of containers are not simulated yet.`,
  },
);
