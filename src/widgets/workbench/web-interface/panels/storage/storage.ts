/** Datacenter > Storage, and a storage as one node has it. */
import type { StorageResourceRow } from '../../../../../shell/api/resources.ts';
import { storageRows } from '../../../../../shell/api/storage.ts';
import { bytesText } from '../../../../../simulator/os/amounts.ts';
import { isSet, readList } from '../../../../../simulator/pmxcfs/section-config.ts';
import { storagesOf } from '../../../../../simulator/storage/config.ts';
import { volumesOf } from '../../../../../simulator/storage/volumes.ts';
import { factsTable, type Page, type Part, type Table } from '../../panel.ts';
import type { ClusterViewTexts } from '../../texts.ts';
import { NOTHING, shareText, yesCell } from '../../values.ts';
import type { Viewer } from '../../viewer.ts';
import { storageTools } from '../tools/storage.ts';

const TYPES: Readonly<Record<string, string>> = {
  zfspool: 'ZFS',
  rbd: 'RBD',
  cephfs: 'CephFS',
  nfs: 'NFS',
  lvm: 'LVM',
  lvmthin: 'LVM-Thin',
};

function typeText(type: string, text: ClusterViewTexts): string {
  return type === 'dir' ? text('directory') : (TYPES[type] ?? type);
}

/** Each kind of content under the name that the web interface has for it. */
function contentText(content: string, text: ClusterViewTexts): string {
  const names: Readonly<Record<string, string>> = {
    images: text('diskImage'),
    rootdir: text('container'),
    iso: text('isoImage'),
    vztmpl: text('containerTemplate'),
    backup: 'Backup',
    snippets: text('snippets'),
    import: 'Import',
  };
  return readList(content)
    .map((kind) => names[kind] ?? kind)
    .join(', ');
}

/** Datacenter > Storage: one list for the whole cluster. */
export function storageListPage(viewer: Viewer): Page {
  const { world, host, text } = viewer;
  const table = (): Table => ({
    kind: 'table',
    title: text('storage'),
    tools: storageTools(viewer),
    minor: [2],
    head: ['ID', text('type'), text('content'), text('pathOrTarget'), text('shared'), text('enabled')],
    rows: storageRows(world, host).map(({ storage, type, content, path, pool, shared, disable }) => ({
      id: storage,
      cells: [
        storage,
        typeText(type, text),
        contentText(content, text),
        path ?? pool ?? NOTHING,
        text(isSet(shared) || type === 'rbd' || type === 'cephfs' ? 'yes' : 'no'),
        yesCell(!isSet(disable), text),
      ],
    })),
  });
  return { id: 'storage', title: text('storage'), parts: () => [table()] };
}

function contentTable({ world, text }: Viewer, row: StorageResourceRow): Table {
  const storage = storagesOf(world, row.node).find(({ id }) => id === row.storage);
  return {
    kind: 'table',
    title: text('content'),
    head: [text('name'), text('format'), text('type'), text('size')],
    rows: (storage ? volumesOf(world, row.node, storage) : []).map(({ id, format, content, sizeBytes }) => ({
      id,
      cells: [id.slice(id.indexOf(':') + 1), format, contentText(content, text), bytesText(sizeBytes)],
    })),
  };
}

/** A storage in the tree. Nobody knows what is on one whose node is silent. */
export function storagePages(viewer: Viewer, row: StorageResourceRow): Page[] {
  const { text } = viewer;
  const isActive = row.status === 'available';
  const summary = (): Part[] => [
    factsTable(text('status'), [
      [text('enabled'), text('yes')],
      [text('active'), yesCell(isActive, text)],
      [text('content'), contentText(row.content, text)],
      [text('type'), typeText(row.plugintype, text)],
      [text('usage'), shareText(row.disk, row.maxdisk, text)],
    ]),
    ...(isActive ? [contentTable(viewer, row)] : []),
  ];
  return [{ id: 'summary', title: text('summary'), parts: summary }];
}
