/** The failovers of a guest after a power cut, read from the World. */
import type { ShellWorld } from '#shell/types.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import type { SimEvent } from '#simulator/kernel/types.ts';
import { HEARTBEAT_INTERVAL_MS } from '#simulator/os/guest-workload.ts';
import { epochSecondsOf } from '#simulator/os/wall-clock.ts';
import type { Measurement } from '../../progress/sections.ts';

type World = Readonly<ShellWorld>;

/** The moments of a failover, in seconds since 1970. */
export interface FailoverTimes {
  /** The time of the first lost write, or of the power cut if nothing was lost. */
  readonly lostFromS: number;
  readonly cutS: number;
  /** When the VM's process started on the new node and its operating system began to boot. */
  readonly startedS: number;
  /** When the guest responded again. */
  readonly backS: number;
}

/** A measured failover. Durations are differences of whole seconds, as in the client log. */
export interface Failover extends Measurement {
  readonly from: string;
  readonly to: string;
  readonly cutMs: number;
  readonly times: FailoverTimes;
  /** The age of the replica's snapshot. It exceeds the data loss if the guest was not writing when it was taken. */
  readonly replicaAgeS: number;
  /** The node that lost power was the HA master. */
  readonly wasMaster: boolean;
}

const isReport = (event: SimEvent): event is SimEvent<'ha.report'> => event.type === 'ha.report';

function masterAt({ events }: World, untilMs: number): string | undefined {
  return events
    .filter(isReport)
    .findLast(
      ({ atMs, data }) => atMs <= untilMs && data.daemon === 'crm' && data.report.type === 'lock-acquired',
    )?.host;
}

/** The start of the last replication run of a guest up to this time. */
function replicatedAtMs({ events }: World, vmid: string, untilMs: number): number | undefined {
  return events.findLast(
    ({ type, data, atMs }) =>
      type === 'replication.started' && 'guest' in data && data.guest === vmid && atMs <= untilMs,
  )?.atMs;
}

/** Whether the last replication before the power cut ran before the guest had written anything. */
function hasEmptyReplica(world: World, vmid: string, cutMs: number): boolean {
  const atMs = replicatedAtMs(world, vmid, cutMs);
  return (
    atMs !== undefined && atMs <= (world.guests.answering[vmid]?.[0]?.sinceMs ?? 0) + HEARTBEAT_INTERVAL_MS
  );
}

/** Returns the failovers in which HA recovered the guest on another node and it is reachable again, oldest first. */
export function failoversOf(world: World, vmid: string): readonly Failover[] {
  const spans = answeredSpans(world, vmid);
  return spans.flatMap(({ host, untilAtMs: cutMs }, at) => {
    const next = spans[at + 1];
    if (cutMs === undefined || !next || next.host === host) return [];
    const during = world.events.filter(({ atMs }) => atMs >= cutMs && atMs <= next.sinceMs);
    const isCut = during.some(
      (one) => one.type === 'hardware.power-off' && one.host === host && one.atMs === cutMs,
    );
    const isRecovered = during.some((one) => isReport(one) && one.data.report.type === 'recovered');
    if (!isCut || !isRecovered) return [];
    const lost = world.guests.lostData[vmid]?.find(
      ({ foundAtMs }) => foundAtMs > cutMs && foundAtMs <= next.sinceMs,
    );
    // An empty volume of the right name lets HA start the guest, but restores nothing.
    if (lost?.isEverything && !hasEmptyReplica(world, vmid, cutMs)) return [];
    const started = during.findLast(
      ({ type, data }) => type === 'guests.started' && 'vmid' in data && data.vmid === vmid,
    );
    const lostFromMs = Math.min(cutMs, lost?.fromMs ?? cutMs);
    const times = {
      lostFromS: epochSecondsOf(world, lostFromMs),
      cutS: epochSecondsOf(world, cutMs),
      startedS: epochSecondsOf(world, started?.atMs ?? next.sinceMs),
      backS: epochSecondsOf(world, next.sinceMs),
    };
    const snapshotMs = replicatedAtMs(world, vmid, lostFromMs + HEARTBEAT_INTERVAL_MS);
    return {
      from: host,
      to: next.host,
      cutMs,
      times,
      wasMaster: masterAt(world, cutMs) === host,
      downtimeS: times.backS - times.cutS,
      lostS: times.cutS - times.lostFromS,
      replicaAgeS: times.cutS - epochSecondsOf(world, snapshotMs ?? lostFromMs),
    };
  });
}
