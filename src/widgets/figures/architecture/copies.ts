/** Which nodes hold an order, according to the models of replication and of Ceph. */
import { type CephPart, cephAfter } from '#course/models/architecture/ceph-model.ts';
import { REPLICATION_MINUTES } from '#course/models/architecture/mean-times.ts';
import { lossAt, replicationRuns } from '#course/models/cluster/replication-timeline.ts';

const JOB = { intervalMin: REPLICATION_MINUTES, writeMbPerS: 1, failedRuns: 0, failingFromS: 0 };

/** Whether what the shop wrote at `writtenS` has reached the replica by `nowS`. A run starts at second 0. */
export const isReplicated = (writtenS: number, nowS: number): boolean =>
  writtenS <= lossAt(replicationRuns(JOB, nowS), nowS).lastSyncS;

export const CEPH_LAYOUT = { nodes: 3, osdsPerNode: 1, minSize: 2 } as const;

export interface CephCopies {
  readonly failed: readonly string[];
  /** The running nodes that hold a copy of the shop's disk. */
  readonly holders: readonly string[];
  readonly isWritable: boolean;
}

/** Ceph, once it has noticed that these nodes have failed. */
export function cephWithout(failed: readonly CephPart[]): CephCopies {
  const { groups, io } = cephAfter(
    CEPH_LAYOUT,
    failed.flatMap((node) => [node, 'grace'] as const),
  );
  const hosts = groups[0]?.osds.map(({ host }) => host) ?? [];
  const holders = hosts.filter((host) => !failed.some((node) => node === host));
  return { failed, holders, isWritable: io === 'flows' };
}
