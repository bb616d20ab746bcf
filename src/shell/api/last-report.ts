/** What a host still shows of the guests of a node that has left the cluster. */
import type { World } from '#simulator/cluster.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import type { GuestFile } from '#simulator/pmxcfs/guests.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';

/** pmxcfs keeps a guest's last status for this long (`rrd_entry_is_old` in status.c). */
const REPORT_LIFETIME_MS = 300_000;
/** The longest time between a node's loss and its leaving the membership. */
const DETECTION_MS = 60_000;

/** The guest's status when its node left; undefined if this host did not see it leave within the last five minutes. */
export function lastReportedStatus(
  world: World,
  host: string,
  { node, vmid }: GuestFile,
): 'running' | 'stopped' | undefined {
  const viewer = runningPmxcfs(world, host)?.process;
  const isLeaving = viewer?.members.includes(node) && world.os[node]?.boot !== 'up';
  const leftAtMs = isLeaving ? world.kernel.nowMs : viewer?.leftAtMs?.[node];
  if (leftAtMs === undefined || world.kernel.nowMs - leftAtMs > REPORT_LIFETIME_MS) return undefined;
  const running = world.guests.running[node]?.[vmid];
  if (running && running.startedAtMs <= leftAtMs) return 'running';
  const start = world.events.findLastIndex(({ atMs }) => atMs < leftAtMs - DETECTION_MS) + 1;
  const hasEndedUnreported = world.events
    .slice(start)
    .some(
      (event) =>
        isEventOfType(event, 'guests.ended') &&
        event.host === node &&
        event.data.vmid === vmid &&
        (event.data.reason === 'host-lost' || event.atMs > leftAtMs),
    );
  return hasEndedUnreported ? 'running' : 'stopped';
}
