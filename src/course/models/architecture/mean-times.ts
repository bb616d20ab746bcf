/**
 * A guest's MTBF and MTTR in each architecture, counting server failures only. Independent failures that overlap
 * are rare and left out, and so is Ceph's short I/O pause when another node fails. A test compares the result with
 * the simulator.
 */
import { yearHours } from '#availability/downtime.ts';
import type { Architecture } from '../../three-architectures/architectures.ts';
import { PLANNED_FAILOVER_MINUTES } from '../cluster/failover-seconds.ts';

/** The course's example server. */
export const SERVER = { mttfHours: 3 * yearHours.common, repairHours: 8 } as const;
/** The share of a node's failures that hits all nodes at once. */
export const COMMON_SHARE = 0.05;
/** The running example's replication interval. */
export const REPLICATION_MINUTES = 5;

export interface MeanTimes {
  readonly mtbfHours: number;
  readonly mttrHours: number;
}

/** Both clusters restart a guest with the same timers, so they have the same mean times. */
export function meanTimes(architecture: Architecture): MeanTimes {
  const { mttfHours, repairHours } = SERVER;
  const clusterHours = COMMON_SHARE * repairHours + ((1 - COMMON_SHARE) * PLANNED_FAILOVER_MINUTES) / 60;
  return { mtbfHours: mttfHours, mttrHours: architecture === 'single-node' ? repairHours : clusterHours };
}
