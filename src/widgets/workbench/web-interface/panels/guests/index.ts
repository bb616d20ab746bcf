/** Registers the pages, buttons and context menus of VMs and containers. */
import type { Context } from '#course/web-interface/action.ts';
import { createCt } from '#course/web-interface/actions/guests/create-ct.ts';
import { createVm } from '#course/web-interface/actions/guests/create-vm.ts';
import { selectedId } from '#course/web-interface/actions/guests/guest.ts';
import { tasksOfNode } from '#shell/api/tasks.ts';
import type { Area, Part } from '../../panel.ts';
import { taskTable } from '../../task-log.ts';
import { hardwarePage, optionsPage, resourcesPage } from './hardware.ts';
import { snapshotsPage } from './snapshots.ts';
import { summaryPage } from './summary.ts';
import { contextMenu, titleTools } from './tools.ts';

function tasksPage(context: Context): Part[] {
  const tasks = tasksOfNode(context.world, context.node).filter(({ id }) => id === selectedId(context));
  return [{ ...taskTable(context, context.text('page.tasks'), tasks), hidesTitle: true }];
}

const SHARED_PAGES = {
  summary: summaryPage,
  options: optionsPage,
  tasks: tasksPage,
  snapshots: snapshotsPage,
};

export const GUESTS_AREA: Area = {
  pages: {
    qemu: { ...SHARED_PAGES, hardware: hardwarePage },
    lxc: { ...SHARED_PAGES, resources: resourcesPage },
  },
  headerTools: [createVm, createCt],
  titleTools: { qemu: titleTools, lxc: titleTools },
  contextMenus: { qemu: contextMenu, lxc: contextMenu },
};
