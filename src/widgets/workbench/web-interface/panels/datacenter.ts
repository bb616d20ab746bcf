/** The pages of the datacenter, in the order of the menu, and of folders in the tree. */
import type { ResourceRow } from '../../../../shell/api/resources.ts';
import type { Page } from '../panel.ts';
import { isGuest } from '../tree/item.ts';
import type { Viewer } from '../viewer.ts';
import { cephPages } from './ceph/status.ts';
import { clusterPage } from './cluster.ts';
import { summaryPage } from './datacenter-summary.ts';
import { replicationPage } from './ha/replication.ts';
import { haPage } from './ha/status.ts';
import { objectsTable, searchPage } from './search.ts';
import { storageListPage } from './storage/storage.ts';

type MenuName = 'notes' | 'options' | 'backup' | 'permissions' | 'users' | 'tokens' | 'factors';

/** Pages that Proxmox VE has and this small version only names, so that the menu can be recognised. */
function named({ text }: Viewer, ...names: readonly MenuName[]): Page[] {
  return names.map((name) => ({ id: name, title: text(`menu.${name}`) }));
}

export function datacenterPages(viewer: Viewer, rows: readonly ResourceRow[]): Page[] {
  return [
    searchPage(viewer, rows),
    summaryPage(viewer, rows),
    ...named(viewer, 'notes'),
    clusterPage(viewer),
    ...cephPages(viewer),
    ...named(viewer, 'options'),
    storageListPage(viewer),
    ...named(viewer, 'backup'),
    replicationPage(viewer, rows),
    ...named(viewer, 'permissions', 'users', 'tokens', 'factors'),
    haPage(viewer, rows.filter(isGuest)),
  ];
}

/** A folder shows what stands in it. */
export function folderPages(viewer: Viewer, title: string, members: readonly ResourceRow[]): Page[] {
  return [{ id: 'search', title, parts: () => [objectsTable(viewer, members, title)] }];
}
