/** Test cluster for containers: two nodes, each with a ZFS pool that backs the same storage. */
import { openShell } from '../../../support/shell.ts';

const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

export type ContainerLab = ReturnType<typeof containerLab>;

/**
 * Creates the cluster, its pools and the storage.
 * @param dataset The parent dataset of the storage's container volumes on each node.
 */
export function containerLab(dataset = 'tank', storage = 'vmdata') {
  const lab = openShell('pair-qdevice');
  const [pool] = dataset.split('/');
  for (const host of ['PMX1', 'PMX2']) {
    lab.run(host, `zpool create ${pool} mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B`);
    if (dataset !== pool) lab.run(host, `zfs create ${dataset}`);
  }
  lab.run('PMX1', `pvesm add zfspool ${storage} --pool ${dataset} --content images,rootdir --sparse 1`);
  const create = (options = '--hostname dns1 --unprivileged 1', vmid = 101) =>
    lab.run('PMX1', `pct create ${vmid} ${TEMPLATE} --rootfs ${storage}:8 ${options}`).text;
  return Object.assign(lab, { create });
}
