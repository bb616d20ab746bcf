import { runSync } from '#course/base/task.ts';
import { answersOn } from '#course/exercise/facts/cluster.ts';
import { replayRun } from '#course/run/replay.ts';
import { simulationOf } from '#course/start/simulation.ts';
import type { Cluster } from '#my-cluster/assumptions.ts';
import { runningGuests } from '#my-cluster/report/running.ts';
import type { Failure, Row } from '#my-cluster/report/types.ts';
import { failureRun } from '#my-cluster/simulated-copy/failure-run.ts';
import { simulatedCopyStart } from '#my-cluster/simulated-copy/start.ts';
import type { ShellWorld } from '#shell/types.ts';
import { lastOutage } from '#simulator/story/outages.ts';

/** The simulated copy of a pasted cluster, eight minutes after the failure. */
export function copyAfter(cluster: Cluster, failure: Failure): Readonly<ShellWorld> {
  const simulation = simulationOf(simulatedCopyStart(cluster));
  runSync(replayRun(simulation, failureRun(cluster, failure)));
  simulation.apply({ kind: 'advance', ms: 480_000 });
  return simulation.world;
}

/** The node on which clients reach the guest. */
export function servingNodeOf(world: Readonly<ShellWorld>, id: number): string | undefined {
  if (lastOutage(world, String(id))?.obstacle) return undefined;
  return Object.keys(world.guests.running).find((node) => answersOn(world, node, String(id)));
}

/** The guests that end up on another node in the simulated copy than the report's row predicts. */
export function disagreements(cluster: Cluster, row: Row) {
  const world = copyAfter(cluster, row.failure);
  return runningGuests(cluster.inventory).flatMap(({ id, node }) => {
    const outcome = row.guests.find((guest) => guest.id === id)?.outcome;
    if (outcome?.kind === 'unknown') return [];
    const expected = outcome?.kind === 'down' ? undefined : outcome?.kind === 'back' ? outcome.node : node;
    const found = servingNodeOf(world, id);
    return found === expected ? [] : [{ id, failure: row.failure.id, outcome, found }];
  });
}
