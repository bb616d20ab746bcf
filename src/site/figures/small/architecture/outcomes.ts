/** What a failure of the shop's node costs in each architecture, taken from the simulator's run of that fault. */
import type { Architecture } from '../../../../course/worlds/architectures.ts';
import { CLUSTERS, partsOf } from '../../../../course/worlds/clusters.ts';
import { presetRun } from '../../../../course/worlds/preset-runs.ts';
import { GUEST } from '../../../../course/worlds/start.ts';
import { downtimeMs } from '../../../../simulator/experiments/client-view.ts';

export interface Outcome {
  readonly nodes: readonly string[];
  /** The node that runs the shop at first, and fails. */
  readonly home: string;
  /** The node on which the shop responds again. It is `home` if the shop has to wait for the repair. */
  readonly host: string;
  readonly downtimeS: number;
  readonly losesData: boolean;
}

export function outcomeOf(architecture: Architecture): Outcome {
  // F4 is the slower failover, which the course plans with.
  const run = presetRun('F4', architecture);
  const host = run?.world.guests.answering[GUEST]?.find(({ sinceMs }) => sinceMs > run.startMs)?.host;
  if (!run || host === undefined) throw new Error(`The shop did not come back in "${architecture}".`);
  const { nodes, home } = partsOf(CLUSTERS[architecture]);
  return {
    nodes,
    home,
    host,
    downtimeS: downtimeMs(run.client) / 1000,
    losesData: run.client.lost.length > 0,
  };
}
