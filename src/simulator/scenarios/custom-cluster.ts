/** Builds the specification of a lab cluster from its node count, topology and Ceph option. */
import type { ClusterSpec, HostSpec } from '../scenario.ts';
import { type CustomCluster, customClusterName } from './custom-cluster-name.ts';
import { CEPH_STORAGES, cephPackages, labCeph } from './lab-ceph.ts';
import { LAB, labCluster, labNode, labWitness, QDEVICE_VERSION, WITNESS_ADDRESS } from './lab-world.ts';

/**
 * The files in `/etc/pve` for a lab with Ceph: its storages, and a VM with an RBD disk. The VM is not an HA resource.
 */
const CEPH_FILES = {
  'storage.cfg': `dir: local\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup,rootdir,images,import\n\n${CEPH_STORAGES}`,
  'nodes/PMX1/qemu-server/100.conf': `boot: order=scsi0
cores: 2
memory: 4096
name: web1
onboot: 1
ostype: l26
scsi0: vm_nvme:vm-100-disk-0,size=32G
scsihw: virtio-scsi-single
`,
};

function nodeOf(n: number, { topology, ceph }: CustomCluster): HostSpec {
  if (ceph !== 'none') return labNode(n, { packages: cephPackages('9.2') });
  if (topology !== 'qdevice') return labNode(n);
  return labNode(n, {
    packages: { 'corosync-qdevice': QDEVICE_VERSION },
    enabledUnits: ['corosync-qdevice'],
  });
}

/** An even number of nodes gets a witness host, which can provide the tie-breaking vote. */
function witnessOf({ nodes, topology }: CustomCluster): readonly HostSpec[] {
  if (nodes % 2 === 1) return [];
  return [labWitness(topology === 'qdevice' ? { packages: { 'corosync-qnetd': QDEVICE_VERSION } } : {})];
}

const DEVICE = { host: WITNESS_ADDRESS, algorithm: 'ffsplit', tls: 'on', votes: 1 } as const;

export function customClusterSpec(options: CustomCluster): ClusterSpec {
  const { nodes, topology, ceph } = options;
  const hosts = Array.from({ length: nodes }, (_, at) => nodeOf(at + 1, options));
  return {
    name: customClusterName(options),
    ...LAB,
    hosts: [...hosts, ...witnessOf(options)],
    ...(topology === 'apart'
      ? {}
      : { cluster: labCluster(nodes, topology === 'qdevice' ? DEVICE : undefined) }),
    ...(ceph === 'running' ? { ceph: labCeph(hosts, { 'vm-100-disk-0': 32 }), pveFiles: CEPH_FILES } : {}),
  };
}
