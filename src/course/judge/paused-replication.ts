/**
 * A replication job that is disabled to protect its target is no harm. After a failover, its next run would overwrite
 * the data that only the failed node has, so the guides say to disable it.
 */
import { HEARTBEAT_INTERVAL_MS } from '#simulator/os/guest-workload.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { readCheck } from '../exercise/check.ts';
import { vmidOf } from '../exercise/checks/define.ts';
import type { World } from '../exercise/exercise.ts';
import { isUp } from '../exercise/facts/cluster.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';
import { sentenceOf, type Wording } from '../exercise/sentence.ts';
import { newestDataMs } from '../models/faults/copies.ts';
import type { PossibleHarm } from './harm.ts';
import { guestsOf } from './losses.ts';

/** Whether `target` has writes that the guest on `node` has lost, or will lose when it starts there. */
function hasNewerData(world: World, vmid: string, node: string, target: string): boolean {
  const newestMs = newestDataMs(world, target, vmid);
  if (newestMs === undefined) return false;
  return (
    newestMs > (newestDataMs(world, node, vmid) ?? newestMs) ||
    (world.guests.lostData[vmid] ?? []).some(
      ({ fromMs, untilMs }) => fromMs < newestMs && newestMs <= untilMs + HEARTBEAT_INTERVAL_MS,
    )
  );
}

/** Counts the guest's disabled jobs whose target is down and holds newer data. */
export function pausedJobCount(world: World, vmid: string): number {
  const ids = nodesOf(world).flatMap((node) =>
    localJobs(world, node)
      .map(({ job }) => job)
      .filter(({ guest, isDisabled, removal }) => guest === vmid && isDisabled && removal === undefined)
      .filter(({ target }) => !isUp(world, target) && hasNewerData(world, vmid, node, target))
      .map(({ id }) => id),
  );
  return new Set(ids).size;
}

/**
 * Drops the harm `unreplicated` for each guest with such a job. Apply it only to the learner's World: a start or a
 * sample solution without an enabled job excuses that harm, whatever the reason.
 */
export function withoutPausedJobs<Harm extends PossibleHarm>(
  harms: readonly Harm[],
  world: World,
  wording: Wording,
): Harm[] {
  const paused = guestsOf(world)
    .filter((guest) => pausedJobCount(world, vmidOf(guest)) > 0)
    .map((guest) => sentenceOf(readCheck({ 'replication-off': guest }), wording));
  return harms.filter(({ id, text }) => id !== 'unreplicated' || !paused.includes(text));
}
