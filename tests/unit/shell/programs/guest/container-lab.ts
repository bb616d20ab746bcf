/** Test cluster for containers: two nodes, each with a ZFS pool that backs the same storage. */
import { Console } from '../system/console.ts';

const TEMPLATE = 'local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst';

export class ContainerLab extends Console {
  readonly #storage: string;

  /**
   * Creates the cluster, its pools and the storage.
   * @param dataset The parent dataset of the storage's container volumes on each node.
   */
  constructor(dataset = 'tank', storage = 'vmdata') {
    super('pair-qdevice');
    this.#storage = storage;
    const [pool] = dataset.split('/');
    for (const host of ['PMX1', 'PMX2']) {
      this.run(host, `zpool create ${pool} mirror /dev/disk/by-id/nvme-A /dev/disk/by-id/nvme-B`);
      if (dataset !== pool) this.run(host, `zfs create ${dataset}`);
    }
    this.run('PMX1', `pvesm add zfspool ${storage} --pool ${dataset} --content images,rootdir --sparse 1`);
  }

  /** Runs a command line and returns its output. */
  outputOf(line: string, host = 'PMX1'): string {
    return this.run(host, line).text;
  }

  create(options = '--hostname dns1 --unprivileged 1', vmid = 101): string {
    return this.outputOf(`pct create ${vmid} ${TEMPLATE} --rootfs ${this.#storage}:8 ${options}`);
  }
}
