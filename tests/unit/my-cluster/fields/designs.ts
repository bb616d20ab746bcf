/** Four sound cluster designs, from which `sound-clusters.ts` prints the collecting command's output. */
export interface Storage {
  readonly id: string;
  readonly type: string;
  readonly content: string;
  readonly gib: number;
  readonly settings: readonly string[];
}

export interface Design {
  readonly release: 8 | 9;
  readonly nodes: readonly string[];
  readonly pools: readonly string[];
  /** In every design, the guests' disks are on the storage `guests` and their backups on `pbs`. */
  readonly storages: readonly Storage[];
  readonly storagePorts: 'none' | 'bond' | 'multipath';
}

export const GUESTS = [
  { vmid: 100, type: 'qemu', sid: 'vm:100', name: 'shop', node: 'pve1', mib: 8192 },
  { vmid: 101, type: 'qemu', sid: 'vm:101', name: 'mail', node: 'pve2', mib: 4096 },
  { vmid: 200, type: 'lxc', sid: 'ct:200', name: 'wiki', node: 'pve1', mib: 2048 },
] as const;

function storage(type: string, id: string, content: string, gib: number, ...settings: string[]): Storage {
  return { type, id, content, gib, settings };
}

const DISKS = 'images,rootdir';
const COMMON = [
  storage('dir', 'local', 'iso,vztmpl', 800, 'path /var/lib/vz'),
  storage('zfspool', 'local-zfs', DISKS, 800, 'pool rpool/data'),
  storage('pbs', 'pbs', 'backup', 4000, 'server backup.example.com'),
];

function trio(storagePorts: Design['storagePorts'], ...storages: Storage[]): Design {
  const nodes = ['pve1', 'pve2', 'pve3'];
  return { release: 9, nodes, pools: ['rpool'], storages: [...COMMON, ...storages], storagePorts };
}

export const DESIGNS = {
  pair: {
    release: 8,
    nodes: ['pve1', 'pve2'],
    pools: ['rpool', 'tank'],
    storages: [...COMMON, storage('zfspool', 'guests', DISKS, 800, 'pool tank', 'nodes pve1,pve2')],
    storagePorts: 'none',
  },
  ceph: trio(
    'bond',
    storage('rbd', 'guests', DISKS, 2000, 'pool guests'),
    storage('cephfs', 'cephfs', 'iso,snippets', 2000, 'path /mnt/pve/cephfs', 'fs-name cephfs'),
  ),
  nfs: trio('bond', storage('nfs', 'guests', DISKS, 2000, 'path /mnt/pve/guests', 'server 10.2.0.50')),
  san: trio(
    'multipath',
    storage('iscsi', 'san', 'none', 0, 'portal 10.2.0.50', 'target iqn.2010-04.com.example:san'),
    storage('lvm', 'guests', DISKS, 2000, 'vgname lun0', 'base san:0.0.0.scsi-36001405a', 'shared 1'),
  ),
} as const satisfies Record<string, Design>;

export type ClusterName = keyof typeof DESIGNS;

/** A pair has a QDevice and replicates its guests. */
export const isPair = ({ nodes }: Design): boolean => nodes.length === 2;
export const peerOf = (node: string): string => (node === 'pve1' ? 'pve2' : 'pve1');

export function each<Item>(items: readonly Item[], print: (item: Item, number: number) => string): string {
  return items.map((item, at) => print(item, at + 1)).join('\n');
}
