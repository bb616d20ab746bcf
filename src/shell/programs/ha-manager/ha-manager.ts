import { clusterState } from '../../../simulator/ha/live/status.ts';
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

function showStatus({ ctx, host, out }: Process, isVerbose: boolean): number {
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
          { name: 'verbose', type: 'boolean', description: 'All that the daemons wrote too, as JSON.' },
        ],
        description: 'Show quorum, master, local resource managers and services.',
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
       ha-manager - make guests highly available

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
       A resource is a guest, named vm:100 or ct:200; the bare number will do. add starts the guest, since the wanted
       state is started unless another is given.

       Commands return at once: the master reads them in its next round, at most ten seconds later, and the node's own
       manager carries them out in its own. journalctl -u pve-ha-crm on the master tells what came of them.

       status shows what this node knows. A time stamp of half a minute ago means that nobody writes it any more.

       A node-affinity rule ties resources to nodes: the highest priority is preferred, and with --strict no other node
       will do. A resource-affinity rule keeps resources together or apart. Rules that contradict each other are left
       out of account; rules config shows which.

       Groups are what Proxmox VE 7 and 8 have in place of rules. Once all nodes run 9, the master makes rules of them.

       node-maintenance moves everything off a node and back afterwards. disarm-ha lets go of all watchdogs, for work
       on the cluster's network; freeze holds the services where they are, ignore leaves them to you.`,
  },
);
