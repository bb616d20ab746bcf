import type { Start } from '#course/start/start.ts';
import type { ClusterSpec } from '#simulator/scenario.ts';

/** A cluster that shares no host, network, interface or disk name with the course's lab. */
export function customCluster(count: number): ClusterSpec {
  const hosts = [...'abcdefg'].slice(0, count).map((letter, at) => ({
    name: `hv-muc-${letter}`,
    role: 'pve' as const,
    addresses: { ring: `172.16.0.${at + 1}`, mgmt: `198.51.100.${at + 1}` },
    disks: ['sdx', 'sdy'].map((device) => ({
      device,
      byId: `ata-${letter}-${device}`,
      sizeBytes: 2 ** 40,
      sectorBytes: 512,
    })),
  }));
  const nodes = hosts.map(({ name, addresses }, at) => ({
    name,
    nodeId: at + 1,
    votes: 1,
    addresses: { 0: addresses.ring },
  }));
  return {
    name: 'muc',
    startEpochMs: Date.UTC(2026, 4, 4, 10),
    networks: [
      { name: 'ring', label: 'Ring', prefixLength: 24, nic: 'ens2f0' },
      { name: 'mgmt', label: 'Management', prefixLength: 24, nic: 'ens1f0' },
    ],
    clientNetwork: 'mgmt',
    hosts,
    cluster: { clusterName: 'muc', configVersion: count, linkNumbers: [0], nodes },
  };
}

export const SEVEN_NODES: Start = {
  cluster: customCluster(7),
  workload: {
    pools: [{ name: 'fast', vdevs: 'mirror sdx sdy', storage: 'guests', hosts: ['hv-muc-c', 'hv-muc-a'] }],
    guests: [
      {
        id: 4711,
        type: 'vm',
        name: 'erp',
        memoryMib: 2048,
        storage: 'guests',
        diskGib: 16,
        replication: { schedule: '*/15' },
        ha: true,
      },
    ],
  },
};
