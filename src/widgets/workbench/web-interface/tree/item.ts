/** The entries of the resource tree, shared by all its views. */
import type { LabelText } from '#course/web-interface/labels.ts';
import type { GuestResourceRow, ResourceRow, StorageResourceRow } from '#shell/api/resources.ts';
import type { Mark } from '../marks.ts';

/** The kind of an entry, which determines its icon. */
export type ItemKind = 'datacenter' | 'node' | 'qemu' | 'lxc' | 'template' | 'storage' | 'pool' | 'tag';

export interface TreeItem {
  /**
   * The entry's id: a resource id from the API (`node/PMX1`, `qemu/100`), the root's id, or a folder id
   * (`type/qemu`).
   */
  readonly id: string;
  readonly parent?: string;
  /** The nesting depth; 1 for the root. */
  readonly level: number;
  readonly kind: ItemKind;
  readonly label: string;
  /** The status; absent for folders and the root. */
  readonly mark?: Mark;
  /** The fraction of a storage that is in use, from 0 to 1. */
  readonly used?: number;
  /** The resource's row from the API; absent for folders and the root. */
  readonly row?: ResourceRow;
  readonly hasChildren: boolean;
}

/** A label such as `100 (web1)`. A guest whose status is unknown shows only its VMID. */
export function labelOf(row: GuestResourceRow | StorageResourceRow): string {
  if (row.type === 'storage') return `${row.storage} (${row.node})`;
  return row.name === undefined ? String(row.vmid) : `${row.vmid} (${row.name})`;
}

/** The display name of any resource. */
export function nameOf(row: ResourceRow): string {
  if (row.type === 'node') return row.node;
  return row.type === 'pool' ? row.pool : labelOf(row);
}

export function isGuest(row: ResourceRow): row is GuestResourceRow {
  return row.type !== 'node' && row.type !== 'storage' && row.type !== 'pool';
}

function guestMark({ status, lock, hastate }: GuestResourceRow): Mark {
  if (status === 'unknown') return 'unknown';
  if (hastate === 'error') return 'error';
  if (lock !== undefined) return 'locked';
  return status === 'io-error' ? 'warning' : status;
}

/** The single status icon that Proxmox VE shows for a resource. */
export function markOf(row: ResourceRow): Mark | undefined {
  switch (row.type) {
    case 'pool':
      return undefined;
    case 'node':
      return row.status === 'online' && row.hastate === 'maintenance' ? 'maintenance' : row.status;
    case 'storage':
      return row.status;
    default:
      return guestMark(row);
  }
}

function kindOf(row: ResourceRow): ItemKind {
  if (!isGuest(row)) return row.type;
  if (row.template) return 'template';
  return row.type === 'qemu' ? 'qemu' : 'lxc';
}

/** Creates a leaf entry for a resource. Pass `id` only if it differs from the resource's. */
export function itemOf(row: ResourceRow, parent: string, level: number, id: string = row.id): TreeItem {
  const mark = markOf(row);
  const used = row.type === 'storage' && row.maxdisk ? (row.disk ?? 0) / row.maxdisk : undefined;
  return {
    id,
    row,
    parent,
    level,
    kind: kindOf(row),
    label: nameOf(row),
    ...(mark === undefined ? {} : { mark }),
    ...(used === undefined ? {} : { used }),
    hasChildren: false,
  };
}

/** The tooltip text: `Status: running, HA State: started`. */
export function tipOf(row: ResourceRow, text: LabelText): string | undefined {
  if (row.type === 'pool') return undefined;
  const used = row.type === 'storage' && row.maxdisk ? (100 * (row.disk ?? 0)) / row.maxdisk : undefined;
  const parts = [
    `${text('status')}: ${row.status}`,
    isGuest(row) && row.lock && `Config locked (${row.lock})`,
    row.type !== 'storage' && row.hastate && `${text('haState')}: ${row.hastate}`,
    used !== undefined && `${text('usage')}: ${used.toFixed(2)}%`,
  ];
  return parts.filter(Boolean).join(', ');
}

/** The resource id of a tree entry, without the suffix that a guest's entry has in the Tag View. */
export function resourceOf(id: string): string {
  return /^(?:qemu|lxc)\/\d+/.exec(id)?.[0] ?? id;
}
