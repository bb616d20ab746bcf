/** Datacenter > Storage, and the pages of one storage on a node. */

import type { Context } from '#course/web-interface/action.ts';
import {
  contentName,
  storageTypeName,
  storageTypes,
} from '#course/web-interface/actions/storage/storage-form.ts';
import { ADD_STORAGE, editStorage, removeStorage } from '#course/web-interface/actions/storage/storages.ts';
import { removeVolume } from '#course/web-interface/actions/storage/volumes.ts';
import type { PageId } from '#course/web-interface/menus.ts';
import { bytesText } from '#simulator/os/format.ts';
import { storagesOf } from '#simulator/storage/config.ts';
import { isShared } from '#simulator/storage/plugins.ts';
import { storageRefusalText } from '#simulator/storage/texts.ts';
import type { Content, Storage } from '#simulator/storage/types.ts';
import { listVolumes } from '#simulator/storage/volumes.ts';
import { factsTable, type Part, type Tool } from '../../panel.ts';
import { usagePercentText, yesNoCell } from '../../values.ts';

/** The content type that each content page lists. A storage shows the page only if it allows that type. */
export const CONTENT_PAGES: Partial<Readonly<Record<PageId, Content>>> = {
  backups: 'backup',
  'vm-disks': 'images',
  'ct-volumes': 'rootdir',
  'iso-images': 'iso',
  'ct-templates': 'vztmpl',
};

function contentText(context: Context, { content }: Storage): string {
  return content
    .toSorted()
    .map((kind) => contentName(context, kind))
    .join(', ');
}

export function storageListPage(context: Context): Part[] {
  const { world, host, text } = context;
  const additions = storageTypes(context).map(
    (type): Tool => ADD_STORAGE[type] ?? { label: storageTypeName(context, type), menu: 'add' },
  );
  const labels = ['type', 'content', 'pathOrTarget', 'shared', 'enabled'] as const;
  const storages = storagesOf(world, host).toSorted((a, b) => (a.id < b.id ? -1 : 1));
  return [
    {
      kind: 'table',
      title: text('page.storage'),
      hidesTitle: true,
      tools: [...additions, removeStorage, editStorage],
      open: editStorage,
      minor: [2, 3],
      head: ['ID', ...labels.map((label) => text(label))],
      rows: storages.map((storage) => ({
        id: storage.id,
        cells: [
          storage.id,
          storageTypeName(context, storage.type),
          contentText(context, storage),
          storage.properties.path ?? storage.properties.target ?? '',
          text(isShared(storage) ? 'yes' : 'no'),
          yesNoCell(!storage.isDisabled, text),
        ],
      })),
    },
  ];
}

function selectedStorage({ world, host, selected }: Context) {
  if (selected?.type !== 'storage') return undefined;
  const storage = storagesOf(world, host).find(({ id }) => id === selected.storage);
  return storage && { storage, resource: selected, isActive: selected.status === 'available' };
}

export function storageSummary(context: Context): Part[] {
  const { text } = context;
  const found = selectedStorage(context);
  if (!found) return [];
  const { storage, resource, isActive } = found;
  return [
    factsTable(text('status'), [
      [text('enabled'), text(storage.isDisabled ? 'no' : 'yes')],
      [text('active'), yesNoCell(isActive, text)],
      [text('content'), contentText(context, storage)],
      [text('type'), storageTypeName(context, storage.type)],
      [text('usage'), usagePercentText(resource.disk, resource.maxdisk, text)],
    ]),
  ];
}

export function contentPage(context: Context, page: PageId): Part[] {
  const { world, node, text } = context;
  const found = selectedStorage(context);
  if (!found) return [];
  const { storage, isActive } = found;
  const listed = listVolumes(world, node, storage);
  if (!listed.ok)
    return [{ kind: 'message', title: `${storageRefusalText(listed.refusal)} (500)`, mark: 'error' }];
  if (!isActive)
    return [{ kind: 'message', title: `could not activate storage '${storage.id}' (500)`, mark: 'error' }];
  const volumes = listed.value.filter(({ content }) => content === CONTENT_PAGES[page]);
  const hasDisks = page === 'vm-disks' || page === 'ct-volumes';
  const uploads = page === 'iso-images' || page === 'ct-templates' ? [{ label: text('storage.upload') }] : [];
  return [
    {
      kind: 'table',
      title: text(`page.${page}`),
      hidesTitle: true,
      tools: [...uploads, hasDisks ? removeVolume : { label: text('remove') }],
      head: [text('name'), text('format'), text('size')],
      rows: volumes.map(({ id, format, sizeBytes }) => ({
        id,
        cells: [id.replace(/^.*[:/]/, ''), format, bytesText(sizeBytes)],
      })),
    },
  ];
}
