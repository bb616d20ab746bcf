import type { Start } from '#course/start/start.ts';
import { LAB, labCluster, labNode } from '#simulator/scenarios/lab-world.ts';

/** Three nodes, with an HA VM and an HA container on the storage `nas` of the server `filer`. */
export const NAS_START: Start = {
  cluster: {
    name: 'trio-nas',
    ...LAB,
    hosts: [
      ...[1, 2, 3].map((n) => labNode(n)),
      { name: 'filer', role: 'storage', addresses: { lan: '192.0.2.30' }, exports: ['/export/vms'] },
    ],
    cluster: labCluster(3),
    pveFiles: {
      'storage.cfg':
        'nfs: nas\n\texport /export/vms\n\tpath /mnt/pve/nas\n\tserver 192.0.2.30\n\tcontent images,rootdir\n',
    },
  },
  workload: {
    guests: [
      {
        id: 100,
        type: 'vm',
        name: 'web',
        host: 'PMX1',
        memoryMib: 2048,
        storage: 'nas',
        diskGib: 32,
        ha: true,
      },
      {
        id: 101,
        type: 'ct',
        name: 'dns',
        host: 'PMX2',
        memoryMib: 512,
        storage: 'nas',
        diskGib: 8,
        ha: true,
      },
    ],
  },
};
