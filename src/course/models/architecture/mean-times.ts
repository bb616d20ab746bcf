/**
 * A guest's MTBF and MTTR in each architecture, counting server failures only. Independent failures that overlap
 * are rare and left out. A test compares the result with the simulator.
 */
import { yearHours } from '../../../availability/downtime.ts';
import type { Architecture } from '../../worlds/architectures.ts';
import { BOOT_SECONDS, FAILOVER_SECONDS } from '../cluster/failover-seconds.ts';

/** The course's example server. */
export const SERVER = { mttfHours: 3 * yearHours.common, repairHours: 8 } as const;
/** The share of a node's failures that hits all nodes at once. */
export const COMMON_SHARE = 0.05;
/** How long Ceph pauses a guest's I/O when another node fails. */
export const CEPH_PAUSE_SECONDS = 30;

const NODES: Readonly<Record<Architecture, number>> = { 'single-node': 1, 'dual-node': 2, ceph: 3 };

export interface MeanTimes {
  readonly mtbfHours: number;
  readonly mttrHours: number;
}

/** The mean failover including the boot. Each node is equally likely to be the HA master. */
export function meanFailoverSeconds(architecture: Architecture): number {
  const { master, other } = FAILOVER_SECONDS;
  return other + (master - other) / NODES[architecture] + BOOT_SECONDS;
}

export function meanTimes(architecture: Architecture): MeanTimes {
  const { mttfHours, repairHours } = SERVER;
  if (architecture === 'single-node') return { mtbfHours: mttfHours, mttrHours: repairHours };
  // Counted per failure of the guest's own node.
  const failovers = 1 - COMMON_SHARE;
  const pauses = architecture === 'ceph' ? (NODES.ceph - 1) * failovers : 0;
  const outages = 1 + pauses;
  const shortSeconds = failovers * meanFailoverSeconds(architecture) + pauses * CEPH_PAUSE_SECONDS;
  const downHours = COMMON_SHARE * repairHours + shortSeconds / 3_600;
  return { mtbfHours: mttfHours / outages, mttrHours: downHours / outages };
}
