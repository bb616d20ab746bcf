/** Initial cluster states (Starts) and guests that several pages share. */
import type { GuestSpec, Start } from './start.ts';

/** The course's VM and container, on the storage `vmdata`. */
export const GUESTS: readonly GuestSpec[] = [
  { id: 100, type: 'vm', name: 'web', memoryMib: 4096, storage: 'vmdata', diskGib: 32 },
  { id: 101, type: 'ct', name: 'test', memoryMib: 512, storage: 'vmdata', diskGib: 8 },
];

/** The same guests under HA, replicated to all other nodes every five minutes. */
export const HA_GUESTS: readonly GuestSpec[] = GUESTS.map((guest) => ({
  ...guest,
  replication: { schedule: '*/5' },
  ha: true,
}));

/** The course's dual node: QDevice, a mirrored pool on each node, and replicated HA guests on the first. */
export const DUAL_NODE: Start = {
  cluster: 'pair-qdevice',
  workload: { pools: [{ name: 'tank', vdevs: 'mirror sda sdb', storage: 'vmdata' }], guests: HA_GUESTS },
};
