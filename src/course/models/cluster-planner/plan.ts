/** Computes downtime, data loss and hardware for each architecture, and recommends the simplest within RTO and RPO. */
import { type Architecture, architectures } from '../../three-architectures/architectures.ts';
import { PLANNED_FAILOVER_MINUTES } from '../cluster/failover-seconds.ts';
import { type Copy, planReplication, planRestore, type ReplicationPlan } from './copy-times.ts';
import { type DiskPlan, planDisks } from './disks.ts';
import { type CpuPlan, type MemoryPlan, planCpu, planMemory } from './memory.ts';
import { LARGEST_WORKLOAD, type Needs, type Workload } from './needs.ts';

export interface Option {
  readonly architecture: Architecture;
  readonly downtimeMinutes: number;
  /** Infinite if the replication cannot keep up. */
  readonly lossMinutes: number;
  readonly meetsRto: boolean;
  readonly meetsRpo: boolean;
  /** The parts of each server. */
  readonly disks: DiskPlan;
  readonly memory: MemoryPlan;
  readonly cpu: CpuPlan;
}

export interface Plan {
  readonly needs: Needs;
  readonly restore: Copy;
  readonly replication: ReplicationPlan;
  /** The simplest comes first. */
  readonly options: readonly Option[];
  readonly recommended: Option | undefined;
}

/** The values that are too large for three servers. Plan only a workload that has none. */
export const excessOf = (workload: Workload): readonly (keyof Workload)[] =>
  (['vms', 'memoryGb', 'dataTb'] as const).filter((key) => workload[key] > LARGEST_WORKLOAD[key]);

export function planCluster(needs: Needs): Plan {
  const restore = planRestore(needs);
  const replication = planReplication(needs);
  const outcomes: Record<Architecture, readonly [downtime: number, loss: number]> = {
    'single-node': [needs.replacementHours * 60 + restore.minutes, needs.backupHours * 60],
    'dual-node': [PLANNED_FAILOVER_MINUTES, replication.schedule?.lossMinutes ?? Infinity],
    ceph: [PLANNED_FAILOVER_MINUTES, 0],
  };
  const options = architectures.map((architecture): Option => {
    const [downtimeMinutes, lossMinutes] = outcomes[architecture];
    const disks = planDisks(architecture, needs);
    return {
      architecture,
      downtimeMinutes,
      lossMinutes,
      meetsRto: downtimeMinutes <= needs.rtoMinutes,
      meetsRpo: lossMinutes <= needs.rpoMinutes,
      disks,
      memory: planMemory(architecture, needs, disks),
      cpu: planCpu(architecture, needs, disks),
    };
  });
  const recommended = options.find(({ meetsRto, meetsRpo }) => meetsRto && meetsRpo);
  return { needs, restore, replication, options, recommended };
}
