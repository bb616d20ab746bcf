/**
 * Summarises the result of a run, ignoring output text and exact timing, to detect whether a saved run now ends
 * differently.
 */
import type { ShellWorld } from '#shell/types.ts';
import { quorumView } from '#simulator/quorum/views.ts';
import { isEventOfType } from '#simulator/story/event-steps.ts';
import { poolStateName } from '#simulator/zfs/views/pool-tree.ts';
import { fingerprintOf } from '../base/fingerprint.ts';

/** Power, quorum, running guests and pool states of each host. */
export function hostStates(world: Readonly<ShellWorld>) {
  return Object.values(world.hardware.hosts).map(({ name, power }) => ({
    name,
    power,
    isQuorate: quorumView(world, name)?.isQuorate,
    guests: Object.keys(world.guests.running[name] ?? {}),
    pools: Object.values(world.zfs[name]?.pools ?? {})
      .map((pool) => `${pool.name} ${poolStateName(pool)}`)
      .sort(),
  }));
}

/** Fingerprint of power, quorum, guests, pools and exit codes. Links store it, so its definition must not change. */
export function outcomeOf(world: Readonly<ShellWorld>): string {
  const commands = world.events.flatMap((event) =>
    isEventOfType(event, 'shell.command-ended') && event.seq >= (world.firstRunSeq ?? 0)
      ? [`${event.data.session} ${event.data.exitCode} ${event.data.line}`]
      : [],
  );
  return fingerprintOf({ hosts: hostStates(world), commands: commands.sort() });
}
