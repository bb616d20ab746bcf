/** Computes the cluster picture's counters: a guest's downtime, and its last replication or its data at risk or lost. */

import { newestDataMs } from '#course/models/faults/copies.ts';
import type { DrawnCopy, DrawnGuest, HostUnit } from '#course/models/faults/parts.ts';
import { isBroken } from '#course/models/faults/replication-state.ts';
import type { World } from '#simulator/cluster.ts';
import { answeredSpans } from '#simulator/guests/client-reach.ts';
import { downtimes } from '#simulator/guests/heartbeat.ts';
import { missingWrites } from '#simulator/guests/written-data.ts';
import { clockSpanMs } from '#simulator/os/wall-clock.ts';
import { isWritable } from '#simulator/pmxcfs/cluster-status.ts';
import { lastOutage, type Outage } from '#simulator/story/outages.ts';
import { isPlanned } from '#simulator/story/planned-outage.ts';
import type { Counter } from '../view.ts';
import type { GuestContext } from './guests.ts';

/**
 * How long the data counter shows lost data after an outage. It stays longer if the guest has not been
 * replicated since.
 */
const LOSS_SHOWN_MS = 600_000;
const OUTAGE_MIN_MS = 1000;

/**
 * Each guest's latest outage. While nodes are off, one that ended harmlessly before they lost power is left out: an
 * earlier migration would look like a failover.
 */
export function latestOutages(world: World, nodes: readonly HostUnit[]): readonly Outage[] {
  const offTimes = nodes
    .map(({ part }) => part.name)
    .filter((name) => world.hardware.hosts[name]?.power === 'off')
    .map(
      (name) =>
        world.events.findLast(({ type, host }) => type === 'hardware.power-off' && host === name)?.atMs ?? 0,
    );
  const sinceMs = offTimes.length > 0 ? Math.min(...offTimes) : 0;
  return nodes
    .flatMap(({ guests }) => guests)
    .flatMap(({ name }) => lastOutage(world, name) ?? [])
    .filter(({ lost, untilAtMs = sinceMs }) => lost || untilAtMs >= sinceMs);
}

/**
 * Picks the outage to display: the most recent, preferring ongoing failures. Among guests that failed together the
 * lowest VMID wins, so the counter does not switch between them.
 */
export function mainOutage(outages: readonly Outage[]): Outage | undefined {
  const ongoingFailures = outages.filter(
    ({ obstacle }) => obstacle && obstacle.kind !== 'not-started' && obstacle.kind !== 'stopped-on-request',
  );
  const sinceMs = Math.max(
    ...(ongoingFailures.length > 0 ? ongoingFailures : outages).map((outage) => outage.sinceMs),
  );
  return outages
    .filter((outage) => outage.sinceMs === sinceMs)
    .sort((a, b) => Number(a.vmid) - Number(b.vmid))[0];
}

/** The time span of the guest's writes that no replica has. It stops growing when the guest stops writing. */
function unreplicatedMs(
  world: World,
  { name: vmid, host = '' }: DrawnGuest,
  copies: readonly DrawnCopy[],
): number | undefined {
  const last = world.guests.answering[vmid]?.at(-1);
  if (!last || copies.length === 0) return undefined;
  // A replica from before the guest's first write has no data, so its snapshot's time counts.
  const timeOf = ({ to, ageMs }: DrawnCopy): number | undefined =>
    newestDataMs(world, to, vmid) ?? (ageMs === undefined ? undefined : world.kernel.nowMs - ageMs);
  // During recovery the guest is already on the node whose replica it will start from.
  const times = last.host === host ? copies.map(timeOf) : [newestDataMs(world, host, vmid)];
  const known = times.filter((time) => time !== undefined);
  if (known.length === 0) return undefined;
  const missing = missingWrites(world, vmid, Math.max(...known));
  return missing ? clockSpanMs(missing.fromMs, missing.untilMs) : 0;
}

function dataCounter(
  { world, text, outages }: GuestContext,
  guest: DrawnGuest,
  nodes: readonly HostUnit[],
): readonly Counter[] {
  const outage = outages.find(({ vmid }) => vmid === guest.name);
  const copies = nodes.flatMap((node) => node.copies).filter((copy) => copy.guest === guest.label);
  const replicas = copies.filter((copy) => copy.ageMs !== undefined);
  const { lost, untilAtMs = world.kernel.nowMs } = outage ?? {};
  const counter = (id: Counter['id'], ms: number, extra: Partial<Counter>): readonly Counter[] => [
    { id, label: text(`counter.${id}`, { guest: guest.label }), ms, ...extra },
  ];
  if (lost && (replicas.length === 0 || world.kernel.nowMs - untilAtMs < LOSS_SHOWN_MS))
    return counter('lost', clockSpanMs(lost.fromMs, lost.untilMs), { tone: 'failed' });
  const ages = replicas.flatMap(({ state, ageMs = 0 }) =>
    isBroken(state) || state === 'disabled' ? [] : ageMs,
  );
  const around = text('counter.ago', { guest: guest.label, time: '|' }).split('|');
  if (ages.length > 0) return counter('replicated', Math.min(...ages), { around });
  // A first run on schedule is no risk to warn of, and the replica's own label says that it is under way.
  const isFirstRun =
    copies.length > 0 && copies.every(({ state }) => !isBroken(state) && state !== 'disabled');
  const ms = isFirstRun ? undefined : unreplicatedMs(world, guest, copies);
  if (ms === undefined) return [];
  return counter('unreplicated', ms, copies.some(({ state }) => isBroken(state)) ? { tone: 'degraded' } : {});
}

/**
 * The downtime to display. The brief pause of a live migration, such as a failback, is skipped in favour of the
 * outage before it.
 */
function downtimeMs(world: World, { vmid, sinceMs, untilAtMs, obstacle }: Outage): number {
  const { nowMs } = world.kernel;
  if (untilAtMs === undefined && obstacle?.kind !== 'paused') return clockSpanMs(sinceMs, nowMs);
  const lengths = downtimes(answeredSpans(world, vmid)).map((gap) =>
    clockSpanMs(gap.sinceMs, gap.untilAtMs ?? nowMs),
  );
  return lengths.findLast((ms) => ms >= OUTAGE_MIN_MS) ?? 0;
}

/** Whether the guest lost data in this outage, or still may. A restart or a migration puts no data at risk. */
function threatensData(world: World, { vmid, lost, untilAtMs }: Outage): boolean {
  if (untilAtMs !== undefined) return lost !== undefined;
  return !isWritable(world, world.guests.answering[vmid]?.at(-1)?.host ?? '');
}

export function counters(context: GuestContext, nodes: readonly HostUnit[]): readonly Counter[] {
  const { world, text, outages } = context;
  const outage = mainOutage(outages);
  const guests = nodes.flatMap((node) => node.guests).sort((a, b) => Number(a.name) - Number(b.name));
  const guest = guests.find(({ name, state }) => (outage ? name === outage.vmid : state !== 'stopped'));
  if (!guest) return [];
  const ms = outage ? downtimeMs(world, outage) : 0;
  const wasPlanned = outage !== undefined && isPlanned(world, outage);
  // After a live migration's pause, the counter still shows the outage before it.
  const isLatest = outage !== undefined && ms === (outage.untilAtMs ?? world.kernel.nowMs) - outage.sinceMs;
  const downtime: Counter = {
    id: 'downtime',
    label: text(wasPlanned && isLatest ? 'counter.planned' : 'counter.downtime', { guest: guest.label }),
    ms,
    untilAtMs: outage?.untilAtMs,
    ...(outage?.obstacle ? { tone: wasPlanned ? 'degraded' : 'failed' } : {}),
  };
  const replicated = new Set(nodes.flatMap(({ copies }) => copies.map((copy) => copy.guest)));
  const replicatedGuest = guests.find(({ label, state }) => state !== 'stopped' && replicated.has(label));
  const atRisk = outage && threatensData(world, outage) ? guest : (replicatedGuest ?? guest);
  // Round to whole seconds, so that the view changes and is rendered only once per second.
  return [downtime, ...dataCounter(context, atRisk, nodes)].map((counter) => ({
    ...counter,
    ms: Math.round(counter.ms / 1000) * 1000,
  }));
}
