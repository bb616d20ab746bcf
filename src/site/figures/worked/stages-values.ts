/** Module 3: the planner's figures for the factory, and the usable share of each cluster size. */
import { planCluster } from '#course/models/cluster-planner/plan.ts';
import { EXAMPLES } from '#widgets/explorables/availability/cluster-planner/settings.ts';
import { minutes, percent, type WorkedValue } from './worked-value.ts';

const { needs, options, replication } = planCluster(EXAMPLES.factory);
const gigabytes = (value: number): WorkedValue => ({ value, unit: 'GB', decimals: 0 });

const memoryValues = options
  .slice(1)
  .flatMap(({ architecture, memory }) => [
    [`${architecture}.guests`, gigabytes(memory.guestsGb)] as const,
    [`${architecture}.host`, gigabytes(memory.neededGb - memory.guestsGb)] as const,
    [`${architecture}.memory`, gigabytes(memory.totalGb)] as const,
  ]);

export const stagesValues = {
  ...Object.fromEntries(memoryValues),
  interval: minutes((replication.schedule?.intervalMinutes ?? Number.NaN) / 60, 0),
  loss: minutes(Math.ceil(replication.schedule?.lossMinutes ?? Number.NaN) / 60, 0),
  snapshots: percent(needs.snapshotPercent / 100, 0),
  fill: percent(needs.zfsFillPercent / 100, 0),
  'share.two-nodes': percent(1 / 2, 0),
  'share.three-nodes': percent(2 / 3, 0),
};
