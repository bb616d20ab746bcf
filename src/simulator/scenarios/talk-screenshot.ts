/**
 * The cluster in the screenshot on slide 12 of the talk behind this course: Proxmox VE 7.3-3, three nodes with Ceph,
 * a VM and a container.
 */
import type { ClusterSpec } from '../scenario.ts';
import { CEPH_STORAGES, cephPackages, labCeph } from './lab-ceph.ts';
import { LAB, labCluster, labNode } from './lab-world.ts';

const release = '7.3';
const nodes = [1, 2, 3].map((n) => labNode(n, { release, packages: cephPackages(release) }));

/** The corosync configuration, without `token_coefficient`, which Proxmox VE writes only since version 9. */
const { tokenCoefficientMs: _since9, ...cluster } = labCluster(3);

/**
 * The scenario that reproduces the screenshot. Which nodes run the guests, and that the VM is an HA resource, are
 * assumptions.
 */
export const talkScreenshot: ClusterSpec = {
  name: 'talk-screenshot',
  ...LAB,
  hosts: nodes,
  cluster,
  ceph: labCeph(nodes, { 'vm-100-disk-0': 64, 'vm-101-disk-0': 8 }),
  pveFiles: {
    // The screenshot's resource tree shows only the Ceph storages.
    'storage.cfg': `dir: local\n\tdisable\n\tpath /var/lib/vz\n\tcontent iso,vztmpl,backup\n\n${CEPH_STORAGES}`,
    'ha/resources.cfg': 'vm: 100\n\tstate started\n\n',
    'nodes/PMX1/qemu-server/100.conf': `agent: 1
boot: order=scsi0
cores: 4
memory: 8192
name: W2016-BCST
net0: virtio=BC:24:11:64:00:01,bridge=vmbr0
ostype: win10
scsi0: vm_nvme:vm-100-disk-0,size=64G
scsihw: virtio-scsi-pci
`,
    'nodes/PMX2/lxc/101.conf': `arch: amd64
cores: 1
hostname: test
memory: 512
net0: name=eth0,bridge=vmbr0,hwaddr=BC:24:11:65:00:01,ip=dhcp,type=veth
onboot: 1
ostype: debian
rootfs: vm_nvme:vm-101-disk-0,size=8G
swap: 512
unprivileged: 1
`,
  },
  // Long enough for the HA manager to start the VM and for it to boot.
  runningForMs: 300_000,
};
