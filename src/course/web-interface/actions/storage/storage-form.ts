/** The dialog that adds and edits a storage, by its type. */
import { zfsScan } from '#shell/api/zfs-pools.ts';
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { isOn } from '#simulator/settings/values.ts';
import { unsupportedContent } from '#simulator/storage/edit.ts';
import type { Storage } from '#simulator/storage/types.ts';
import { type Context, isAtLeast, type Viewer } from '../../action.ts';
import { type Field, type Form, optionsFor } from '../../form.ts';
import type { Label } from '../../labels.ts';
import { storageIdProblem } from './fields.ts';

/** The display names of the storage types, in the order of the Add menu. */
const TYPE_NAMES: Readonly<Record<string, string>> = {
  lvm: 'LVM',
  lvmthin: 'LVM-Thin',
  btrfs: 'BTRFS',
  nfs: 'NFS',
  cifs: 'SMB/CIFS',
  glusterfs: 'GlusterFS',
  iscsi: 'iSCSI',
  cephfs: 'CephFS',
  rbd: 'RBD',
  zfs: 'ZFS over iSCSI',
  zfspool: 'ZFS',
  pbs: 'Proxmox Backup Server',
  esxi: 'ESXi',
};

const CONTENT_LABELS: Readonly<Record<string, Label>> = {
  images: 'diskImage',
  iso: 'isoImage',
  vztmpl: 'containerTemplate',
  backup: 'page.backup',
  rootdir: 'container',
  snippets: 'snippets',
  import: 'storage.import',
};

export const CONTENT_TYPES = Object.keys(CONTENT_LABELS);

export function storageTypes(viewer: Viewer): string[] {
  const absent = [isAtLeast(viewer, '9') && 'glusterfs', !isAtLeast(viewer, '8.2') && 'esxi'];
  return ['dir', ...Object.keys(TYPE_NAMES)].filter((type) => !absent.includes(type));
}

export function storageTypeName({ text }: Viewer, type: string): string {
  return type === 'dir' ? text('directory') : (TYPE_NAMES[type] ?? type);
}

export function contentName({ text }: Viewer, content: string): string {
  const label = CONTENT_LABELS[content];
  return label ? text(label) : content;
}

/** The field for the storage's backing pool or directory. It is read-only once the storage exists. */
function sourceField(context: Context, type: string, storage: Storage | undefined): Field[] {
  const { world, host, text } = context;
  const label = { zfspool: 'ZFS Pool', rbd: 'Pool', dir: text('directory') }[type];
  if (label === undefined) return [];
  const name = type === 'dir' ? 'path' : 'pool';
  if (storage) return [{ kind: 'fact', name, label, initial: storage.properties[name] ?? '' }];
  const field = { name, label, initial: '', isRequired: true };
  if (type === 'dir') return [{ ...field, kind: 'text' }];
  const cephPools = (cephClusterOf(world, host)?.pools ?? []).filter((pool) => pool.application === 'rbd');
  const pools = type === 'rbd' ? cephPools.map((pool) => pool.name) : zfsScan(world, host);
  return [{ ...field, kind: 'choice', options: optionsFor(pools) }];
}

function typeSettings(context: Context, type: string, { properties = {} }: Partial<Storage> = {}): Field[] {
  const { text } = context;
  const flag = (name: string, label: string): Field => {
    return {
      kind: 'switch',
      name,
      label,
      initial: isOn(properties[name]) ? '1' : '0',
      column: 'right',
    };
  };
  if (type === 'dir') return [flag('shared', text('shared'))];
  if (type === 'rbd') return [flag('krbd', 'KRBD')];
  if (type !== 'zfspool') return [];
  return [
    flag('sparse', text('thinProvision')),
    {
      kind: 'text',
      name: 'blocksize',
      label: text('storage.blockSize'),
      initial: properties.blocksize ?? '',
      placeholder: isAtLeast(context, '8.1') ? '16k' : '8k',
      column: 'right',
    },
  ];
}

/** Builds the dialog that edits `storage`, or adds a new storage if none is given. */
export function storageForm(context: Context, type: string, storage?: Storage): Form {
  const { text, resources } = context;
  const id = { name: 'storage', label: 'ID', initial: storage?.id ?? '', isRequired: true };
  const members = resources.flatMap((row) => (row.type === 'node' ? [row.node] : []));
  const content = storage?.content ?? (type === 'zfspool' ? ['images', 'rootdir'] : ['images']);
  const offered = CONTENT_TYPES.filter(
    (kind) =>
      content.includes(kind) ||
      (unsupportedContent(type, kind).length === 0 && (kind !== 'import' || isAtLeast(context, '8.3'))),
  );
  const noBackups = { mark: 'info', text: text('storage.noBackups'), tab: 1 } as const;
  return {
    title: `${text(storage ? 'edit' : 'add')}: ${storageTypeName(context, type)}`,
    tabs: [text('general'), text('storage.retention')],
    fields: [
      storage
        ? { ...id, kind: 'fact' }
        : { ...id, kind: 'text', validate: (value) => storageIdProblem(context, value) },
      ...sourceField(context, type, storage),
      {
        kind: 'list',
        name: 'content',
        label: text('content'),
        initial: content.join(),
        isRequired: true,
        options: offered.map((value) => ({ value, label: contentName(context, value) })),
      },
      {
        kind: 'list',
        name: 'nodes',
        label: text('nodes'),
        initial: storage?.nodes?.join() ?? '',
        placeholder: text('storage.allNodes'),
        options: optionsFor([...new Set([...members, ...(storage?.nodes ?? [])])]),
        isDisabled: storage?.id === 'local',
        column: 'right',
      },
      {
        kind: 'switch',
        name: 'enable',
        label: text('enable'),
        initial: storage?.isDisabled ? '0' : '1',
        column: 'right',
      },
      ...typeSettings(context, type, storage),
      {
        kind: 'switch',
        name: 'keep-all',
        label: text('storage.keepAll'),
        initial: '0',
        isNotSimulated: true,
        tab: 1,
      },
    ],
    notes: offered.includes('backup') ? [] : [noBackups],
    submit: text(storage ? 'ok' : 'add'),
  };
}
