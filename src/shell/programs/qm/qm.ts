import { VM } from '#simulator/guests/kinds.ts';
import { withAliases } from '../../pve-cli/declaration.ts';
import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { unsimulatedCommand } from '../../pve-cli/unsimulated.ts';
import { migrateCommand } from '../guest/migrate.ts';
import { powerCommands } from '../guest/power.ts';
import { remoteMigrateCommand } from '../guest/remote-migrate.ts';
import { snapshotCommands } from '../guest/snapshot.ts';
import { templateCommand } from '../guest/template.ts';
import { unlockCommand } from '../guest/unlock.ts';
import { agentCommands } from './agent.ts';
import { cloneCommand } from './clone.ts';
import { cloudinitCommands } from './cloudinit.ts';
import { createCommand } from './create.ts';
import { destroyCommand } from './destroy.ts';
import { diskCommands } from './disk.ts';
import { importCommands } from './import-vm.ts';
import { monitorCommand } from './monitor.ts';
import { queryCommands } from './queries.ts';
import { runningCommands } from './running.ts';
import { sendkeyCommand } from './sendkey.ts';
import { setCommand } from './set.ts';
import { showcmdCommand } from './showcmd/showcmd.ts';
import { terminalCommand } from './terminal.ts';
import { waitCommand } from './wait.ts';

/** Real `qm` commands that are not simulated, by upstream Perl module. */
const UNSIMULATED = {
  'PVE::CLI::qm': [
    'cleanup <vmid> <clean-shutdown> <guest-requested>',
    'mtunnel',
    'nbdstop <vmid>',
    'vncproxy <vmid>',
  ],
} as const;

const ALIASES = {
  agent: 'guest cmd',
  importdisk: 'disk import',
  'move-disk': 'disk move',
  move_disk: 'disk move',
  rescan: 'disk rescan',
  resize: 'disk resize',
  unlink: 'disk unlink',
} as const;

export const qm: ToolProgram = toolProgram(
  {
    name: 'qm',
    commands: withAliases(
      [
        ...agentCommands,
        ...cloudinitCommands,
        createCommand,
        setCommand,
        cloneCommand,
        templateCommand(VM),
        destroyCommand,
        ...diskCommands,
        ...importCommands,
        migrateCommand(VM),
        remoteMigrateCommand(VM),
        ...queryCommands,
        ...powerCommands(VM),
        ...snapshotCommands(VM),
        ...runningCommands,
        sendkeyCommand,
        waitCommand,
        terminalCommand,
        monitorCommand,
        unlockCommand(VM),
        showcmdCommand,
        { ...unsimulatedCommand('qm', 'PVE::CLI::qm', 'enroll-efi-keys <vmid>'), since: '9.1' },
        ...Object.entries(UNSIMULATED).flatMap(([owner, usages]) =>
          usages.map((usage) => unsimulatedCommand('qm', owner, usage)),
        ),
      ],
      ALIASES,
    ),
  },
  {
    availability: { role: 'pve' },
    summary: {
      de: 'VMs anlegen, ändern, starten, beenden und verschieben',
      en: 'Create, change, start, stop and migrate VMs',
    },
    manual: `NAME
       qm - manage the virtual machines on this node

SYNOPSIS
       qm list
       qm status | config | pending | showcmd VMID
       qm create VMID [--name NAME] [--memory MIB] [--cores N] [--scsi0 STORAGE:GIB] [--net0 virtio,bridge=vmbr0]
       qm set VMID …
       qm start | stop | shutdown | reboot | reset | suspend | resume VMID
       qm disk resize VMID DISK [+]SIZE
       qm disk move VMID DISK STORAGE [--delete]
       qm disk import VMID FILE STORAGE
       qm disk unlink VMID --idlist DISK [--force]
       qm disk rescan
       qm snapshot | rollback | delsnapshot VMID NAME
       qm listsnapshot VMID
       qm migrate VMID NODE [--online] [--with-local-disks]
       qm unlock VMID
       qm guest cmd VMID ping
       qm guest exec VMID -- COMMAND …
       qm guest exec-status VMID PID
       qm guest passwd VMID root
       qm monitor VMID
       qm terminal VMID
       qm sendkey VMID ctrl-alt-delete
       qm wait VMID
       qm cloudinit dump VMID user
       qm clone VMID NEWID [--name NAME] [--full]
       qm template VMID
       qm destroy VMID [--purge]

DESCRIPTION
       qm only works on VMs that belong to this node, that is, whose configuration is in
       /etc/pve/nodes/NODE/qemu-server.

       shutdown asks the VM's operating system to shut down, which works only once that system has
       booted. stop ends the VM immediately, like pulling the power plug.

       Disks and network devices can be added to a running VM. Changes to memory and cores take
       effect at the next start; pending lists such changes. Settings for hardware that is not
       simulated, such as audio or NUMA, are only stored.

       If HA manages a VM, qm passes start, stop and migration requests to the HA manager, which
       carries them out after a short delay.`,
  },
);
