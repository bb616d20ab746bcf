/** Builds the resource tree for each view: server, folder, storage, pool and tag. */
import type { TreeView } from '#course/web-interface/browser.ts';
import { DATACENTER } from '#course/web-interface/menus.ts';
import type { GuestResourceRow, ResourceRow } from '#shell/api/resources.ts';
import { splitList } from '#simulator/settings/values.ts';
import type { ClusterViewTexts } from '../texts.ts';
import { type ItemKind, isGuest, itemOf, type TreeItem } from './item.ts';

/** The views of a release, in the order of the selector. Storage View was removed in 7.4; Tag View was added in 8.3. */
export function viewsOf(isAtLeast: (release: string) => boolean): TreeView[] {
  return [
    'server',
    'folder',
    ...(isAtLeast('7.4') ? [] : ['storage' as const]),
    'pool',
    ...(isAtLeast('8.3') ? ['tag' as const] : []),
  ];
}

/** A tree entry and its children. */
interface Folder {
  readonly head: TreeItem;
  readonly members: readonly ResourceRow[];
}

const ORDER = ['lxc', 'openvz', 'qemu', 'node', 'storage', 'pool'];

/** Sorts by type, then guests before templates, then by VMID or id. */
function compare(a: ResourceRow, b: ResourceRow): number {
  const byType = ORDER.indexOf(a.type) - ORDER.indexOf(b.type);
  if (byType !== 0) return byType;
  if (isGuest(a) && isGuest(b)) return (a.template ?? 0) - (b.template ?? 0) || a.vmid - b.vmid;
  return a.id < b.id ? -1 : 1;
}

function folder(id: string, kind: ItemKind, label: string, members: readonly ResourceRow[]): Folder {
  return { head: { id, parent: DATACENTER, level: 2, kind, label, hasChildren: true }, members };
}

function byNode(rows: readonly ResourceRow[], isShown: (row: ResourceRow) => boolean): Folder[] {
  const nodes = rows.filter((row) => row.type === 'node').toSorted(compare);
  return nodes.map((node) => {
    const members = rows.filter(
      (row) => row.type !== 'node' && row.type !== 'pool' && row.node === node.node && isShown(row),
    );
    return { head: { ...itemOf(node, DATACENTER, 2), hasChildren: members.length > 0 }, members };
  });
}

/** One folder for each resource type that occurs, sorted by the type's id. */
function byType(rows: readonly ResourceRow[], text: ClusterViewTexts): Folder[] {
  const types = [
    ['lxc', text('lxcContainer')],
    ['node', text('nodes')],
    ['pool', text('resourcePool')],
    ['qemu', text('virtualMachine')],
    ['storage', text('storage')],
  ] as const;
  return types.flatMap(([type, label]) => {
    const members = rows.filter((row) => row.type === type);
    return members.length > 0 ? [folder(`type/${type}`, type, label, members)] : [];
  });
}

function byPool(rows: readonly ResourceRow[]): Folder[] {
  return rows.flatMap((row) => {
    if (row.type !== 'pool') return [];
    const members = rows.filter((other) => isGuest(other) && other.pool === row.pool);
    return [{ head: { ...itemOf(row, DATACENTER, 2), hasChildren: members.length > 0 }, members }];
  });
}

function byTag(guests: readonly GuestResourceRow[]): Folder[] {
  const tags = [...new Set(guests.flatMap(({ tags }) => splitList(tags)))].sort();
  return tags.map((tag) =>
    folder(
      `tag/${tag}`,
      'tag',
      tag,
      guests.filter((guest) => splitList(guest.tags).includes(tag)),
    ),
  );
}

function foldersOf(rows: readonly ResourceRow[], view: TreeView, text: ClusterViewTexts): Folder[] {
  switch (view) {
    case 'server':
      return byNode(rows, () => true);
    case 'storage':
      return byNode(rows, ({ type }) => type === 'storage');
    case 'folder':
      return byType(rows, text);
    case 'pool':
      return byPool(rows);
    case 'tag':
      return byTag(rows.filter(isGuest));
  }
}

/** Guests without a pool or tag, which appear directly below the root. */
function ungroupedGuests(rows: readonly ResourceRow[], view: TreeView): ResourceRow[] {
  if (view !== 'pool' && view !== 'tag') return [];
  return rows
    .filter(isGuest)
    .filter(({ pool, tags }) => (view === 'pool' ? pool === undefined : splitList(tags).length === 0));
}

/** All entries in display order. A guest with several tags appears below each of them. */
export function treeOf(
  rows: readonly ResourceRow[],
  view: TreeView,
  rootLabel: string,
  text: ClusterViewTexts,
): TreeItem[] {
  const below = foldersOf(rows, view, text).flatMap(({ head, members }) => [
    head,
    ...members.toSorted(compare).map((row) => {
      const id = head.kind === 'tag' ? `${row.id}-${head.label}` : row.id;
      return itemOf(row, head.id, 3, id);
    }),
  ]);
  const loose = ungroupedGuests(rows, view)
    .toSorted(compare)
    .map((row) => itemOf(row, DATACENTER, 2));
  const hasChildren = below.length + loose.length > 0;
  return [
    { id: DATACENTER, level: 1, kind: 'datacenter', label: rootLabel, hasChildren },
    ...below,
    ...loose,
  ];
}
