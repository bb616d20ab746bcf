import { lrmStatusPath, managerStatusOrEmpty, readText } from '#simulator/ha/live/files.ts';
import { clusterState } from '#simulator/ha/live/status.ts';
import { haStatusRows } from '../../api/ha.ts';
import { withAliases } from '../../pve-cli/declaration.ts';
import { prettyJson } from '../../pve-cli/perl-json.ts';
import { type ToolProgram, toolProgram } from '../../pve-cli/tool.ts';
import { syncProgram } from '../../sync-program.ts';
import type { Process } from '../../types.ts';
import { crmCommands } from './crm-commands.ts';
import { groupCommands } from './groups.ts';
import { resourceCommands } from './resources.ts';
import { ruleTableCommands } from './rule-tables.ts';
import { ruleCommands } from './rules.ts';

function showStatus({ ctx, host, out, err }: Process, isVerbose: boolean): number {
  const nodes = Object.keys(managerStatusOrEmpty(ctx.world, host).node_status).sort();
  for (const path of nodes.map(lrmStatusPath))
    if (readText(ctx.world, host, path) === undefined) err(`unable to read file '/etc/pve/${path}'\n`);
  for (const { type, status } of haStatusRows(ctx.world, host)) out(`${type} ${status}\n`);
  if (isVerbose) out(`full cluster state:\n${prettyJson(clusterState(ctx.world, host))}`);
  return 0;
}

export const haManager: ToolProgram = toolProgram(
  {
    name: 'ha-manager',
    commands: [
      ...resourceCommands,
      ...withAliases(crmCommands, { migrate: 'crm-command migrate', relocate: 'crm-command relocate' }),
      ...groupCommands,
      ...[...ruleCommands, ...ruleTableCommands].map((command) => ({ ...command, since: '9' })),
      {
        words: ['status'],
        implementedBy: 'PVE::CLI::ha_manager',
        arguments: [],
        options: [
          {
            name: 'verbose',
            type: 'boolean',
            description:
              'Also print the full status of the HA master and the local resource managers as JSON.',
          },
        ],
        description:
          'Show the status of the quorum, the HA master, the local resource managers and the resources.',
        run: (process, { text }) => syncProgram(() => showStatus(process, text.verbose === '1')),
      },
    ],
  },
  {
    availability: { role: 'pve' },
    summary: {
      de: 'Gäste hochverfügbar machen und sehen, wo sie laufen',
      en: 'Make guests highly available and see where they run',
    },
    manual: `NAME
       ha-manager - manage highly available guests

SYNOPSIS
       ha-manager status [--verbose]
       ha-manager config
       ha-manager add SID [--state STATE] [--max_restart N] [--max_relocate N] [--failback 0|1]
       ha-manager set SID …
       ha-manager remove SID
       ha-manager migrate | relocate SID NODE
       ha-manager rules list | config
       ha-manager rules add node-affinity RULE --resources SIDS --nodes NODE[:PRIORITY],… [--strict]
       ha-manager rules add resource-affinity RULE --resources SIDS --affinity positive | negative
       ha-manager rules set TYPE RULE …
       ha-manager rules remove RULE
       ha-manager groupadd GROUP --nodes NODE[:PRIORITY],… [--restricted] [--nofailback]
       ha-manager groupconfig | groupset GROUP … | groupremove GROUP
       ha-manager crm-command stop SID SECONDS
       ha-manager crm-command node-maintenance enable | disable NODE
       ha-manager crm-command disarm-ha freeze | ignore
       ha-manager crm-command arm-ha

DESCRIPTION
       An HA resource is a guest that the high availability (HA) stack manages. Its ID (SID) has the
       form vm:100 or ct:200; the VMID alone also works. Adding a resource starts the guest, because
       the requested state defaults to "started". Use --state to request a different state.

       Commands only queue a request and return at once. The HA master reads the request within ten
       seconds. The local resource manager on the guest's node then carries it out after another
       short delay. To see the result, run journalctl -u pve-ha-crm on the master.

       status shows the HA status as this node sees it. The lines for the master and for each local
       resource manager (lrm) include a timestamp. If it is more than half a minute old, that
       manager has stopped updating its status.

       A node-affinity rule ties resources to nodes. The node with the highest priority is
       preferred, and with --strict the resources may run only on the listed nodes. A
       resource-affinity rule keeps resources on the same node or on different nodes. Rules that
       contradict each other are ignored; rules config shows which ones.

       Proxmox VE 7 and 8 use groups instead of rules. Once all nodes run version 9, the master
       converts the groups into rules.

       node-maintenance enable moves all HA resources off a node, and disable moves them back.
       disarm-ha releases all watchdogs, so that no node is fenced while you work on the cluster
       network. With freeze, the resources stay as they are; with ignore, you can manage them by
       hand. arm-ha turns HA back on.`,
  },
);
