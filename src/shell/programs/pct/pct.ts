import { CT } from '#simulator/guests/kinds.ts';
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
       pct - manage the containers on this node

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
       A container shares the kernel of its node. On ZFS storage, its files are in a dataset that
       the node mounts, so you can also read them from the node. On directory storage, they are in
       an image file, which supports neither snapshots nor replication; pct mount makes those files
       accessible. Containers are created from templates, which pveam list shows.

       pct only works on containers that belong to this node, that is, whose configuration is in
       /etc/pve/nodes/NODE/lxc. If HA manages a container, pct passes start and stop requests to the
       HA manager, which carries them out after a short delay.

       In the simulator, each container appends the time to /root/heartbeat every second, in seconds
       since 1970. After a failure, the missing entries show how much data was lost. Container
       networking is not simulated yet.`,
  },
);
