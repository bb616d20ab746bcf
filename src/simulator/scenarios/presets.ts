/** The predefined scenarios from which lessons and labs start. */
import type { ClusterSpec } from '../scenario.ts';
import { customClusterSpec } from './custom-cluster.ts';
import type { CustomCluster } from './custom-cluster-name.ts';
import { atRelease } from './releases.ts';
import { talkScreenshot } from './talk-screenshot.ts';

function named(
  name: string,
  { nodes, topology = 'cluster', ceph = 'none' }: Partial<CustomCluster> & { nodes: number },
) {
  return { ...customClusterSpec({ nodes, topology, ceph }), name };
}

const pair = named('pair', { nodes: 2 });

function withZfsRoot(spec: ClusterSpec): ClusterSpec {
  const local = 'dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup\n';
  const localZfs = 'zfspool: local-zfs\n\tpool rpool/data\n\tsparse 1\n\tcontent images,rootdir\n';
  return {
    ...spec,
    hosts: spec.hosts.map((host) => (host.role === 'pve' ? { ...host, bootMirror: ['sda', 'sdb'] } : host)),
    pveFiles: { 'storage.cfg': `${local}\n${localZfs}` },
  };
}

export const presets = {
  /** Two standalone nodes and a plain Debian host. */
  'empty-pair': named('empty-pair', { nodes: 2, topology: 'apart' }),
  /** Two nodes in one cluster. The witness is not set up as a QDevice yet. */
  pair,
  /** Two nodes and a QDevice on the witness: three votes. */
  'pair-qdevice': named('pair-qdevice', { nodes: 2, topology: 'qdevice' }),
  /** Like `pair-qdevice`, with root on ZFS: `rpool` mirrors sda and sdb; sdc to sdf are blank. */
  'pair-zfs-root': withZfsRoot(named('pair-zfs-root', { nodes: 2, topology: 'qdevice' })),
  /** Three nodes: the smallest cluster that survives the loss of one node by itself. */
  trio: named('trio', { nodes: 3 }),
  'trio-ceph': named('trio-ceph', { nodes: 3, ceph: 'running' }),
  'trio-ceph-installed': named('trio-ceph-installed', { nodes: 3, ceph: 'installed' }),
  'talk-screenshot': talkScreenshot,
  'pair-8.4': atRelease(pair, '8.4'),
  'pair-7.3': atRelease(pair, '7.3'),
} as const satisfies Record<string, ClusterSpec>;

export type PresetName = keyof typeof presets;
