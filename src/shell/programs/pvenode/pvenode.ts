import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { accountCommands } from './acme-accounts.ts';
import { orderCommands } from './acme-orders.ts';
import { pluginCommands } from './acme-plugins.ts';
import { bulkCommands } from './bulk.ts';
import { certificateCommands } from './certificates.ts';
import { configCommands } from './config.ts';
import { taskCommands } from './tasks.ts';
import { unsimulatedCommands } from './unsimulated.ts';
import { wakeCommand } from './wake.ts';

export const pvenode: ToolProgram = toolProgram(
  {
    name: 'pvenode',
    commands: [
      ...accountCommands,
      ...orderCommands,
      ...pluginCommands,
      ...bulkCommands,
      ...certificateCommands,
      ...configCommands,
      ...unsimulatedCommands,
      ...taskCommands,
      wakeCommand,
    ],
  },
  {
    availability: { role: 'pve' },
    summary: {
      de: 'Tasks, Optionen und alle Gäste dieses Nodes',
      en: 'Tasks, options and all guests of this node',
    },
    manual: `NAME
       pvenode - look after this node

SYNOPSIS
       pvenode task list [--errors] [--vmid VMID] [--source active | archive | all]
       pvenode task log | status UPID
       pvenode startall [--force] | stopall
       pvenode migrateall NODE [--with-local-disks]
       pvenode cert info
       pvenode acme account register [NAME] MAIL
       pvenode acme plugin add dns NAME --api cf --data FILE
       pvenode acme cert order
       pvenode config get
       pvenode config set [--wakeonlan MAC] [--description TEXT]
       pvenode wakeonlan NODE

DESCRIPTION
       Whatever takes longer than a moment is a task: it has a name, the UPID, and a log. task list shows those that ended,
       with --source active those that run. The lists and logs are files below /var/log/pve/tasks.

       startall starts the guests with onboot=1 in the order of their startup option, as every boot does; stopall shuts
       all down in the reverse order, migrateall moves them to another node. Guests that HA looks after are left to HA
       by the first two.

       wakeonlan switches on a node whose MAC address was set there with config set before.`,
  },
);
