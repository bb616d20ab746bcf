/** The conditions that a Start waits for while it sets up its workload. Exercises check them too. */
import type { ShellWorld } from '#shell/types.ts';
import { haStatus } from '#simulator/ha/live/status.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';

type World = Readonly<ShellWorld>;

/** Whether the guest runs on this host and responds to clients. */
export function answersOn(world: World, host: string, vmid: string): boolean {
  const guest = world.guests.running[host]?.[vmid];
  return guest?.phase === 'up' && !guest.outOfSpace;
}

/** Whether the last run of each given job succeeded. False if a job does not exist on this host or has never run. */
export function isReplicated(world: World, host: string, ...jobs: readonly string[]): boolean {
  const local = localJobs(world, host);
  return jobs.every((id) =>
    local.some(({ job, state }) => job.id === id && state.fail_count === 0 && state.last_sync > 0),
  );
}

/** Whether HA reports all these services as started on `host`, as seen from `seenBy`. */
export function isStartedByHa(
  world: World,
  seenBy: string,
  host: string,
  ...sids: readonly string[]
): boolean {
  const lines = haStatus(world, seenBy, world.kernel.nowMs);
  return sids.every((sid) =>
    lines.some(({ id, node, state }) => id === sid && node === host && state === 'started'),
  );
}

/** The number of Corosync members that the host sees. */
export function memberCount(world: World, host: string): number {
  return quorumView(world, host)?.members.length ?? 0;
}
