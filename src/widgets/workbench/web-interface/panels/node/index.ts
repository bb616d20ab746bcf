/** Registers a node's pages, buttons and context menu. */
import { type Context, isAtLeast } from '#course/web-interface/action.ts';
import { createCt } from '#course/web-interface/actions/guests/create-ct.ts';
import { createVm } from '#course/web-interface/actions/guests/create-vm.ts';
import { rebootNode, shutDownNode } from '#course/web-interface/actions/node/power.ts';
import { showServiceLog } from '#course/web-interface/actions/node/services.ts';
import { tasksOfNode } from '#shell/api/tasks.ts';
import type { Area, Part, Tool } from '../../panel.ts';
import { taskTable } from '../../task-log.ts';
import { pageOnDemand, windowOnDemand } from '../on-demand.ts';
import { summaryParts } from './summary.ts';
import { hostsParts, networkParts, serviceParts, timeParts } from './system.ts';

function bulkTools(context: Context): Tool[] {
  const stop = isAtLeast(context, '8') ? 'bulkShutdown' : 'bulkStop';
  return (['bulkStart', stop, 'bulkMigrate'] as const).map((label) => ({ label: context.text(label) }));
}

function taskHistory(context: Context): Part[] {
  const table = taskTable(context, context.text('page.tasks'), tasksOfNode(context.world, context.node));
  return [{ ...table, hidesTitle: true }];
}

export const NODE_AREA: Area = {
  pages: {
    node: {
      summary: summaryParts,
      system: serviceParts,
      network: networkParts,
      hosts: hostsParts,
      time: timeParts,
      syslog: pageOnDemand(async () => (await import('./journal.ts')).systemLog),
      tasks: taskHistory,
    },
  },
  windows: { [showServiceLog.id]: windowOnDemand(async () => (await import('./journal.ts')).serviceLog) },
  titleTools: {
    node: (context) => [
      rebootNode,
      shutDownNode,
      ...bulkTools(context).map((tool): Tool => ({ ...tool, menu: 'bulkActions' })),
    ],
  },
  contextMenus: { node: (context) => [[createVm, createCt], bulkTools(context), [{ label: 'Wake-on-LAN' }]] },
};
