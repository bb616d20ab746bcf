/** The state that a recorded step must reproduce in addition to power, quorum and running guests. */
import type { OutputChunk, ShellWorld } from '#shell/types.ts';
import { isAnswering } from '#simulator/guests/heartbeat.ts';
import { haStatus } from '#simulator/ha/live/status.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { localJobs } from '#simulator/replication/due.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { fingerprintOf } from '../base/fingerprint.ts';

/** Ceph's health, and whether each pool's latest scrub or resilver has ended. */
function storageProgress({ events }: Readonly<ShellWorld>): readonly string[] {
  const latest = new Map<string, string>();
  for (const event of events) {
    if (isEventOfType(event, 'ceph.health')) latest.set('ceph', event.data.checks.join());
    else if (isEventOfType(event, 'zfs.scan-started') || isEventOfType(event, 'zfs.scan-finished'))
      latest.set(`${event.host} ${event.data.pool}`, event.type);
  }
  return [...latest].map(String).sort();
}

/** Fingerprint of the states that take time to settle. Decks store it, so its definition must not change. */
export function progressFingerprint(world: Readonly<ShellWorld>): string {
  const hosts = Object.keys(world.hardware.hosts).map((host) => ({
    isUp: world.os[host]?.boot === 'up',
    votes: quorumView(world, host)?.totalVotes,
    answering: Object.keys(world.guests.running[host] ?? {}).filter((vmid) =>
      isAnswering(world.guests, vmid),
    ),
    resources: haStatus(world, host, world.kernel.nowMs)
      .filter(({ type }) => type === 'service')
      .map(({ id, node, state }) => [id, node, state]),
    jobs: localJobs(world, host).map(({ job, state }) => [job.id, state.last_sync > 0, state.fail_count > 0]),
  }));
  return fingerprintOf({ hosts, storage: storageProgress(world) });
}

/**
 * Returns the distinct words of terminal output, sorted, for comparing replays. Words with digits are omitted,
 * because times and sizes change when a wait is shortened.
 */
export function printedWords(output: readonly OutputChunk[]): string {
  const words = output
    .filter(({ stream }) => stream === 'stdout' || stream === 'stderr')
    .flatMap(({ text }) => text.split(/\s+/))
    .filter((word) => /^\D+$/.test(word));
  return [...new Set(words)].sort().join(' ');
}
