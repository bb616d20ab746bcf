/** Builds the view model of one node's web interface, as plain data. */
import { type Context, contextOf, isAtLeast, type Viewer } from '#course/web-interface/action.ts';
import type { NodeTab, TreeView } from '#course/web-interface/browser.ts';
import { DATACENTER, kindOf, MENUS, type MenuEntry, type PageId } from '#course/web-interface/menus.ts';
import { clusterStatus } from '#shell/api/cluster-status.ts';
import { proxyFailure } from '#shell/api/proxy.ts';
import { clusterResources, type ResourceRow } from '#shell/api/resources.ts';
import { versionInfo } from '#shell/api/version.ts';
import { splitList } from '#simulator/settings/values.ts';
import { type Button, buttonOf } from './buttons.ts';
import type { Part, WindowContent } from './panel.ts';
import { AREAS } from './panels/index.ts';
import { CONTENT_PAGES } from './panels/storage/storage.ts';
import { findTask } from './task-log.ts';
import { isGuest, labelOf, type TreeItem } from './tree/item.ts';
import { treeOf, viewsOf } from './tree/views.ts';

/** The part of the view model that does not depend on the selection. */
export interface InterfaceModel extends Viewer {
  readonly resources: readonly ResourceRow[];
  readonly version: string;
  readonly views: readonly TreeView[];
  readonly view: TreeView;
  readonly items: readonly TreeItem[];
}

export interface MenuItem extends MenuEntry {
  readonly isSimulated: boolean;
}

export interface Panel {
  readonly context: Context;
  readonly title: string;
  readonly buttons: readonly Button[];
  readonly menu: readonly MenuItem[];
  readonly page: PageId | undefined;
  readonly parts: readonly Part[];
}

export function interfaceModelOf(viewer: Viewer, wanted: TreeView | undefined): InterfaceModel {
  const { world, host, text } = viewer;
  const resources = clusterResources(world, host);
  const cluster = clusterStatus(world, host).find((row) => row.type === 'cluster');
  const root = cluster ? `${text('datacenter')} (${cluster.name})` : text('datacenter');
  const views = viewsOf((release) => isAtLeast(viewer, release));
  const view = views.find((one) => one === wanted) ?? 'server';
  const { version } = versionInfo(world, host);
  return { ...viewer, resources, version, views, view, items: treeOf(resources, view, root, text) };
}

/**
 * Removes references to resources and tasks that no longer exist. The selection falls back to a storage's node, or
 * else to the datacenter.
 */
export function withoutStaleReferences({ world, resources, items }: InterfaceModel, tab: NodeTab): NodeTab {
  const exists = (resource: string) =>
    resources.some(({ id }) => id === resource) || items.some(({ id }) => id === resource);
  const fallback = [`node/${tab.resource.split('/')[1]}`].find(exists) ?? DATACENTER;
  return {
    ...tab,
    ...(exists(tab.resource) ? {} : { resource: fallback, row: undefined }),
    dialog: tab.dialog && exists(tab.dialog.resource) ? tab.dialog : undefined,
    task: tab.task !== undefined && findTask(world, tab.task) ? tab.task : undefined,
  };
}

function titleOf({ text, selected }: Context): string {
  if (!selected) return text('datacenter');
  if (selected.type === 'pool') return `${text('resourcePool')}: ${selected.pool}`;
  const { node } = selected;
  if (isGuest(selected))
    return text(selected.type === 'qemu' ? 'machineTitle' : 'containerTitle', {
      guest: labelOf(selected),
      node,
    });
  return selected.type === 'node'
    ? text('nodeTitle', { node })
    : text('storageTitle', { storage: selected.storage, node });
}

function isInMenu(context: Context, { id, since, until }: MenuEntry): boolean {
  const { selected } = context;
  const content = CONTENT_PAGES[id];
  if (content && selected?.type === 'storage') return splitList(selected.content).includes(content);
  return (!since || isAtLeast(context, since)) && !(until && isAtLeast(context, until));
}

/** The error shown instead of the data of an unreachable node. */
function failureOf({ world, host, node, selected }: Context): Part[] | undefined {
  const title = selected && proxyFailure(world, host, node);
  return title === undefined ? undefined : [{ kind: 'message', title, mark: 'error' }];
}

function shellButton({ text }: Viewer, hasShell: boolean): Button {
  const gesture = hasShell ? ({ kind: 'page', page: 'shell' } as const) : undefined;
  return { label: text('page.shell'), gesture, isEnabled: hasShell };
}

function titleButtons(context: Context, resource: string, hasShell: boolean): Button[] {
  const kind = kindOf(resource);
  const tools = AREAS.flatMap(({ titleTools }) => titleTools?.[kind]?.(context) ?? []);
  const buttons = tools.map((tool) => buttonOf(tool, context));
  const help = buttonOf({ label: context.text('help') }, context);
  const all = buttons.some(({ label }) => label === help.label) ? buttons : [...buttons, help];
  if (kind !== 'node') return all;
  const place = all.findIndex(({ menu, label }) => menu !== undefined || label === help.label);
  return all.toSpliced(place, 0, shellButton(context, hasShell));
}

/** Builds the panel of the selected resource. A folder's page lists only the resources in that folder. */
export function panelOf(model: InterfaceModel, { resource, pages }: NodeTab, hasShell: boolean): Panel {
  const kind = kindOf(resource);
  const folder = kind === 'folder' ? model.items.find(({ id }) => id === resource) : undefined;
  const resources = folder
    ? model.items.flatMap(({ row, parent }) => (row && parent === resource ? [row] : []))
    : model.resources;
  const context = contextOf(model, { resource }, resources);
  const partsOf = (id: PageId) => AREAS.map((area) => area.pages[kind]?.[id]).find(Boolean);
  const menu = MENUS[kind]
    .filter((entry) => isInMenu(context, entry))
    .map((entry) => ({ ...entry, isSimulated: entry.id === 'shell' ? hasShell : !!partsOf(entry.id) }));
  const simulated = menu.flatMap(({ id, isSimulated }) => (isSimulated ? [id] : []));
  const page = [pages[kind], 'summary' as const, ...simulated].find((id) => id && simulated.includes(id));
  const failure = page === 'search' ? undefined : failureOf(context);
  return {
    context,
    title: folder?.label ?? titleOf(context),
    buttons: titleButtons(context, resource, hasShell),
    menu,
    page,
    parts: failure ?? (page && partsOf(page)?.(context)) ?? [],
  };
}

export function headerButtons(model: InterfaceModel): Button[] {
  const context = contextOf(model, { resource: DATACENTER }, model.resources);
  const tools = AREAS.flatMap(({ headerTools = [] }) => headerTools);
  return [{ label: context.text('header.documentation') }, ...tools, { label: 'root@pam' }].map((tool) =>
    buttonOf(tool, context),
  );
}

/** The groups of a tree entry's context menu. */
export function contextMenuOf(model: InterfaceModel, resource: string, hasShell: boolean): Button[][] {
  const kind = kindOf(resource);
  const context = contextOf(model, { resource }, model.resources);
  const groups = AREAS.flatMap(({ contextMenus }) => contextMenus?.[kind]?.(context) ?? []);
  const buttons = groups.map((tools) => tools.map((tool) => buttonOf(tool, context)));
  return [...buttons, kind === 'node' ? [shellButton(context, hasShell)] : []].filter(({ length }) => length);
}

/** The content of an action's read-only window. */
export function windowOf(action: string, context: Context): WindowContent | undefined {
  const content = AREAS.map(({ windows }) => windows?.[action]).find(Boolean)?.(context);
  return content && { ...content, parts: failureOf(context) ?? content.parts };
}
