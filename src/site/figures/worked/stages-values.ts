/**
 * The numbers that the lesson `stages/choosing` shows with `<Value of="stages/…" />`. They come from the cluster
 * planner's result for the lesson's example company, a factory, so that the text agrees with the tool.
 */
import { planCluster } from '#course/models/cluster-planner/plan.ts';
import { EXAMPLES } from '#widgets/explorables/availability/cluster-planner/settings.ts';
import { minutes, percent, type WorkedValue } from './worked-value.ts';

const { needs, options, replication } = planCluster(EXAMPLES.factory);
const gigabytes = (value: number): WorkedValue => ({ value, unit: 'GB', decimals: 0 });

/** The memory of each node: for its guests, for the host itself, and in total as it is sold. */
const memoryValues = options
  .filter(({ architecture }) => architecture === 'dual-node' || architecture === 'ceph')
  .flatMap(({ architecture, memory }) => [
    [`${architecture}.guests`, gigabytes(memory.guestsGb)] as const,
    [`${architecture}.host`, gigabytes(memory.neededGb - memory.guestsGb)] as const,
    [`${architecture}.memory`, gigabytes(memory.totalGb)] as const,
  ]);

export const stagesValues = {
  ...Object.fromEntries(memoryValues),
  // The replication interval, and the data that a crash loses with it.
  interval: minutes((replication.schedule?.intervalMinutes ?? Number.NaN) / 60, 0),
  loss: minutes(Math.ceil(replication.schedule?.lossMinutes ?? Number.NaN) / 60, 0),
  // The reserve for snapshots, and how full a ZFS pool may get.
  snapshots: percent(needs.snapshotPercent / 100, 0),
  fill: percent(needs.zfsFillPercent / 100, 0),
  // The share of a cluster's memory that is left when one node has failed.
  'share.two-nodes': percent(1 / 2, 0),
  'share.three-nodes': percent(2 / 3, 0),
};
