/** The menu of each kind of resource, as Proxmox VE orders it. An entry's label is `page.<id>`. */
import type { Label } from './labels.ts';

/** The root of the resource tree. The other resources have their ids of `/cluster/resources`. */
export const DATACENTER = 'datacenter';

export type ResourceKind = 'datacenter' | 'node' | 'qemu' | 'lxc' | 'storage' | 'pool' | 'folder';

type IdOf<L> = L extends `page.${infer Id}` ? Id : never;
export type PageId = IdOf<Label>;

export interface MenuEntry {
  readonly id: PageId;
  readonly parent?: PageId;
  /** The first release that has this entry. `until` is the first that no longer has it. */
  readonly since?: string;
  readonly until?: string;
}

const top = (...ids: PageId[]): MenuEntry[] => ids.map((id) => ({ id }));
const group = (parent: PageId, ...ids: PageId[]): MenuEntry[] => [
  { id: parent },
  ...ids.map((id) => ({ id, parent })),
];

export const MENUS: Readonly<Record<ResourceKind, readonly MenuEntry[]>> = {
  datacenter: [
    ...top('search', 'summary', 'notes', 'cluster', 'ceph', 'options', 'storage', 'backup', 'replication'),
    ...group('permissions', 'users', 'tokens', 'factors', 'groups', 'pools', 'roles', 'realms'),
    { id: 'ha' },
    { id: 'ha-groups', parent: 'ha', until: '9' },
    { id: 'ha-rules', parent: 'ha', since: '9' },
    { id: 'fencing', parent: 'ha' },
    { id: 'sdn', since: '8.1' },
    ...top('acme', 'firewall', 'metrics'),
    { id: 'mappings', since: '8' },
    { id: 'directories', since: '8.4' },
    { id: 'cpu-models', since: '9.2' },
    { id: 'notifications', since: '8.1' },
    { id: 'support' },
  ],
  node: [
    ...top('search', 'summary', 'notes', 'shell'),
    ...group('system', 'network', 'certificates', 'dns', 'hosts', 'options', 'time', 'syslog'),
    ...group('updates', 'repositories'),
    { id: 'firewall' },
    ...group('disks', 'lvm', 'lvm-thin', 'directory', 'zfs'),
    ...group('ceph', 'configuration', 'monitor', 'osd', 'cephfs', 'pools', 'log'),
    ...top('replication', 'tasks', 'subscription'),
  ],
  qemu: top(
    ...(['summary', 'console', 'hardware', 'cloud-init', 'options', 'tasks', 'monitor', 'backup'] as const),
    ...(['replication', 'snapshots', 'firewall', 'permissions'] as const),
  ),
  lxc: top(
    ...(['summary', 'console', 'resources', 'network', 'dns', 'options', 'tasks', 'backup'] as const),
    ...(['replication', 'snapshots', 'firewall', 'permissions'] as const),
  ),
  storage: top('summary', 'backups', 'vm-disks', 'ct-volumes', 'iso-images', 'ct-templates', 'permissions'),
  pool: top('summary', 'members', 'permissions'),
  folder: top('search'),
};

const KINDS = ['node', 'qemu', 'lxc', 'storage'] as const;

export function kindOf(resource: string): ResourceKind {
  if (resource === DATACENTER) return 'datacenter';
  if (resource.startsWith('/pool/')) return 'pool';
  return KINDS.find((kind) => resource.startsWith(`${kind}/`)) ?? 'folder';
}
