/** Measures the downtime and data loss of the demo's power cut, which the audience bets on. */
import type { ShellWorld } from '#shell/types.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import { clockSpanMs, epochSecondsOf } from '#simulator/os/wall-clock.ts';
import { DEFAULT_SCHEDULE, storedJobsOf } from '#simulator/replication/jobs.ts';
import { longestIntervalMs } from './replication-interval.ts';

const HOST = 'PMX1';
const VMID = '100';

export interface PowerCut {
  readonly downtimeMs: number;
  /** The part of the downtime in which the VM started and booted. */
  readonly bootMs?: number | undefined;
  /** The span of writes that was missing when the VM came back. */
  readonly lostMs: number;
  /** The worst-case loss under the VM's replication schedule, if no run fails and ignoring a run's duration. */
  readonly worstLossMs?: number | undefined;
}

/**
 * The VM's longest replication interval; undefined without an active job. A host that is off keeps its jobs as they
 * were at the power cut.
 */
export function worstLossMs(world: Readonly<ShellWorld>): number | undefined {
  const isOff = world.hardware.hosts[HOST]?.power === 'off';
  const nowS = epochSecondsOf(world, world.kernel.nowMs);
  const intervals = storedJobsOf(world, HOST)
    .filter(({ guest }) => guest === VMID)
    .map(({ schedule = DEFAULT_SCHEDULE, isDisabled }) =>
      isOff && isDisabled ? undefined : longestIntervalMs(schedule, nowS),
    );
  return intervals.length > 0 && intervals.every((ms) => ms !== undefined)
    ? Math.max(...intervals)
    : undefined;
}

/** Measures the latest outage during which the host went off. Undefined until the VM is reachable again. */
export function measurePowerCut(world: Readonly<ShellWorld>): PowerCut | undefined {
  const cuts = world.events.filter(({ type, host }) => type === 'hardware.power-off' && host === HOST);
  const outage = downtimes(answeredSpans(world, VMID)).findLast(({ sinceMs, untilAtMs = Infinity }) =>
    cuts.some(({ atMs }) => atMs >= sinceMs && atMs < untilAtMs),
  );
  if (outage?.untilAtMs === undefined) return undefined;
  const { sinceMs, untilAtMs } = outage;
  const lost = world.guests.lostData[VMID]?.find(
    ({ foundAtMs }) => foundAtMs > sinceMs && foundAtMs <= untilAtMs,
  );
  const start = world.events.findLast(
    ({ type, data, atMs }) =>
      type === 'guests.starting' && 'vmid' in data && data.vmid === VMID && atMs <= untilAtMs,
  );
  return {
    downtimeMs: clockSpanMs(sinceMs, untilAtMs),
    bootMs: start && start.atMs > sinceMs ? clockSpanMs(start.atMs, untilAtMs) : undefined,
    lostMs: lost ? clockSpanMs(lost.fromMs, lost.untilMs) : 0,
    worstLossMs: worstLossMs(world),
  };
}
