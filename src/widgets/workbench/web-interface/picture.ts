/** The web interface of one host, from the World. Comes to the page late, with the simulator. */

import { clusterStatus } from '../../../shell/api/cluster-status.ts';
import { proxyFailure } from '../../../shell/api/proxy.ts';
import { clusterResources, type ResourceRow } from '../../../shell/api/resources.ts';
import { versionInfo } from '../../../shell/api/version.ts';
import type { ShellWorld } from '../../../shell/types.ts';
import { isMounted } from '../../../simulator/pmxcfs/cluster-link.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { type Answer, answerTo, type Typed } from './answer.ts';
import type { Order, Page, Panel, Table, Tool } from './panel.ts';
import { factsTable } from './panel.ts';
import { datacenterPages, folderPages } from './panels/datacenter.ts';
import { guestPages } from './panels/guests/summary.ts';
import { nodePages } from './panels/node/summary.ts';
import { storagePages } from './panels/storage/storage.ts';
import { clusterTaskTable, type TaskView, taskView } from './task-log.ts';
import { clusterViewTexts } from './texts.ts';
import { guestTools } from './tools/guest.ts';
import { createVmOrder, nodeTools } from './tools/node.ts';
import { isGuest, labelOf, selectedIn, type TreeItem } from './tree/item.ts';
import { rowOf, type TreeView, treeOf, viewsOf } from './tree/views.ts';
import { isAtLeast, type Viewer } from './viewer.ts';

/** What is open in the browser. */
export interface Place {
  readonly host: string;
  readonly view: TreeView;
  /** An entry of the tree. */
  readonly selected: string;
  /** An entry of the panel's menu; its first or usual one where the panel has none of this name. */
  readonly page: string;
  /** The task whose log is open. */
  readonly task?: string;
  /** What was typed last. */
  readonly typed?: Typed;
}

export interface ClusterPicture {
  /** `9.1.1` */
  readonly version: string;
  readonly views: readonly TreeView[];
  readonly view: TreeView;
  readonly items: readonly TreeItem[];
  readonly selected: string;
  readonly panel: Panel;
  readonly tasks: Table;
  readonly createVm: Order | undefined;
  readonly task?: TaskView | undefined;
  readonly answer?: Answer | undefined;
  /** Hosts whose terminals take no command now. */
  readonly busy: readonly string[];
}

interface Content {
  readonly title: string;
  readonly tools: readonly Tool[];
  readonly pages: readonly Page[];
}

function resourceContent(viewer: Viewer, row: ResourceRow, rows: readonly ResourceRow[]): Content {
  const { text } = viewer;
  if (isGuest(row)) {
    const title = text(row.type === 'qemu' ? 'machineTitle' : 'containerTitle', {
      guest: labelOf(row),
      node: row.node,
    });
    return { title, tools: guestTools(viewer, row, rows), pages: guestPages(viewer, row, rows) };
  }
  switch (row.type) {
    case 'node':
      return {
        title: text('nodeTitle', { node: row.node }),
        tools: nodeTools(viewer, row),
        pages: nodePages(viewer, row, rows),
      };
    case 'storage':
      return {
        title: text('storageTitle', { storage: row.storage, node: row.node }),
        tools: [],
        pages: storagePages(viewer, row),
      };
    case 'pool': {
      const members = rows.filter((other) => other !== row && 'pool' in other && other.pool === row.pool);
      return {
        title: `${text('resourcePool')}: ${row.pool}`,
        tools: [],
        pages: folderPages(viewer, text('members'), members),
      };
    }
  }
}

/** A node can be a member of the cluster and still not answer requests. */
function proxiedContent(viewer: Viewer, row: ResourceRow, rows: readonly ResourceRow[]): Content {
  const { world, host, text } = viewer;
  const content = resourceContent(viewer, row, rows);
  if (row.type === 'pool') return content;
  const isOnline = rows.some(
    (other) => other.type === 'node' && other.node === row.node && other.status === 'online',
  );
  const failure = isOnline ? proxyFailure(world, host, row.node) : undefined;
  if (failure === undefined) return content;
  const parts = () => [factsTable(row.node, [[text('status'), { text: failure, mark: 'unknown' }]])];
  return {
    title: content.title,
    tools: [],
    pages: content.pages.map((page) => (page.parts ? { ...page, parts } : page)),
  };
}

function contentOf(viewer: Viewer, items: readonly TreeItem[], id: string, rows: ResourceRow[]): Content {
  const row = rowOf(rows, id);
  if (row) return proxiedContent(viewer, row, rows);
  const item = items.find((one) => one.id === id);
  if (item === undefined || item.parent === undefined) {
    return { title: viewer.text('datacenter'), tools: [], pages: datacenterPages(viewer, rows) };
  }
  const members = items.flatMap(({ id: own, parent }) => (parent === id ? (rowOf(rows, own) ?? []) : []));
  return { title: item.label, tools: [], pages: folderPages(viewer, viewer.text('search'), members) };
}

function panelOf({ title, tools, pages }: Content, wanted: string): Panel {
  const there = pages.filter(({ parts }) => parts !== undefined);
  const usual = there.find(({ id }) => id === 'summary') ?? there[0];
  const open = there.find(({ id }) => id === wanted) ?? usual;
  return {
    title,
    tools,
    menu: pages.map(({ id, title: label, parts }) => ({ value: id, label, isOff: parts === undefined })),
    open: open?.id ?? '',
    parts: open?.parts?.() ?? [],
  };
}

/** What a browser shows that has opened this host's web interface: undefined when nobody answers there. */
export function clusterPicture(world: ShellWorld, place: Place, lang: Lang): ClusterPicture | undefined {
  const { host, page, task, typed } = place;
  if (world.os[host]?.units.pveproxy?.active !== 'active' || !isMounted(world, host)) return undefined;
  const text = clusterViewTexts(lang);
  const viewer: Viewer = { world, host, text };
  const rows = clusterResources(world, host);
  const cluster = clusterStatus(world, host).find((row) => row.type === 'cluster');
  const root = cluster ? `${text('datacenter')} (${cluster.name})` : text('datacenter');
  const views = viewsOf((release) => isAtLeast(viewer, release));
  const view = views.find((one) => one === place.view) ?? 'server';
  const items = treeOf(rows, view, root, text);
  const selected = selectedIn(items, place.selected);
  const row = rowOf(rows, selected);
  const node = row && 'node' in row ? row.node : host;
  return {
    version: versionInfo(world, host).version,
    views,
    view,
    items,
    selected,
    panel: panelOf(contentOf(viewer, items, selected, rows), page),
    tasks: clusterTaskTable(viewer),
    createVm: createVmOrder(viewer, rows, node),
    task: task === undefined ? undefined : taskView(viewer, task),
    answer: typed && answerTo(world, typed),
    busy: Object.values(world.shell.sessions).flatMap(({ id, mode }) =>
      mode === 'prompt' || mode === 'closed' ? [] : [id],
    ),
  };
}
