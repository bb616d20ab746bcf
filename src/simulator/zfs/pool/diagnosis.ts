/**
 * The ZFS event daemon's diagnosis, which takes a device out of use after too many errors (`zfs_diagnosis.c` of zed).
 */

import type { KernelEvent } from '../kernel-event-types.ts';
import { kernelEvents } from '../kernel-events.ts';
import { importedPools, poolByGuid, type ZfsContext } from '../pool-state.ts';
import type { DiagnosisCase, Pool, ZfsWorld } from '../types.ts';
import { placedVdevs } from '../vdev/find.ts';
import { poolLeaves } from '../vdev/tree.ts';
import { retireDevice } from './device-states.ts';

export type DiagnosedError = 'checksum' | 'io';

interface Limit {
  readonly count: number;
  readonly withinMs: number;
}

/** The error threshold when no vdev property overrides it. */
const DEFAULT_THRESHOLD: Limit = { count: 10, withinMs: 600_000 };
/** Delay before acting on I/O errors, in case the disk is being removed. */
const REMOVE_TIMEOUT_MS = 15_000;

/** Reads the threshold from the vdev properties `checksum_n`, `checksum_t`, `io_n` and `io_t`. */
function thresholdFor(ctx: ZfsContext, host: string, event: KernelEvent, error: DiagnosedError): Limit {
  const pool = poolByGuid(ctx.world, host, event.pool.guid);
  if (!pool || !event.vdev) return DEFAULT_THRESHOLD;
  const count = limitFor(pool, event.vdev.guid, `${error}_n`) ?? DEFAULT_THRESHOLD.count;
  const seconds = limitFor(pool, event.vdev.guid, `${error}_t`);
  return {
    count: Math.max(1, count),
    withinMs: seconds === undefined ? DEFAULT_THRESHOLD.withinMs : seconds * 1000,
  };
}

type Cases = Record<string, DiagnosisCase>;

function closeCase(ctx: ZfsContext, cases: Cases, guid: string): void {
  ctx.cancel(cases[guid]?.timer);
  delete cases[guid];
}

/** Closes cases of devices that are in no imported pool any more. */
function purge(ctx: ZfsContext, host: string, cases: Cases): void {
  const present = new Set(
    importedPools(ctx.world, host).flatMap((pool) => poolLeaves(pool).map(({ guid }) => guid)),
  );
  for (const guid of Object.keys(cases)) if (!present.has(guid)) closeCase(ctx, cases, guid);
}

/** Are there errors of this kind on other members of the same group? Then the fault is not the device's own. */
function hasPeers(cases: Cases, own: DiagnosisCase, guid: string, error: DiagnosedError): boolean {
  return Object.entries(cases).some(
    ([other, { pool, parent, times }]) =>
      other !== guid && pool === own.pool && parent === own.parent && (times[error]?.length ?? 0) > 0,
  );
}

function record(ctx: ZfsContext, host: string, cases: Cases, event: KernelEvent): void {
  const { vdev, request } = event;
  if (!vdev || !request) return;
  const { guid, parent } = vdev;
  const { error } = request;
  const known = cases[guid] ?? { pool: event.pool.guid, parent: parent.guid, times: {}, fired: [] };
  if (known.isSolved || known.fired.includes(error)) return;
  const { count, withinMs } = thresholdFor(ctx, host, event, error);
  const times = [...(known.times[error] ?? []), event.atMs].slice(-count);
  const own = { ...known, times: { ...known.times, [error]: times } };
  cases[guid] = own;
  const [oldest = event.atMs] = times;
  if (times.length < count || event.atMs - oldest > withinMs) return;
  if (hasPeers(cases, own, guid, error)) {
    closeCase(ctx, cases, guid);
    return;
  }
  ctx.cancel(own.timer);
  const delayMs = error === 'io' ? REMOVE_TIMEOUT_MS : 0;
  const timer = ctx.schedule(delayMs, 'zfs.diagnosed', { host, pool: own.pool, leaf: guid, error });
  cases[guid] = { ...own, fired: [...own.fired, error], timer };
}

/** Resets a case whose errors were caused by removing the disk. */
function resetCase(ctx: ZfsContext, known: DiagnosisCase): DiagnosisCase {
  ctx.cancel(known.timer);
  const { timer: _, ...rest } = known;
  return { ...rest, times: {}, fired: [] };
}

/**
 * Whether the event counts towards the threshold. Errors during import and checksum errors that a scrub repairs do
 * not.
 */
function counts({ class: eventClass, vdev, request, pool }: KernelEvent): boolean {
  if (pool.context === 'import') return false;
  if (vdev?.type !== 'disk' && vdev?.type !== 'file') return false;
  if (eventClass === 'ereport.fs.zfs.io') return true;
  return eventClass === 'ereport.fs.zfs.checksum' && request?.isScrub === false;
}

/** Updates the diagnosis cases for a kernel event. Called only while the daemon runs. */
export function diagnoseEvent(ctx: ZfsContext, host: string, id: number): void {
  const cases = ctx.world.zfs[host]?.cases;
  const event = kernelEvents(ctx.world, host).find((each) => each.id === id);
  if (!cases || !event) return;
  const known = event.vdev && cases[event.vdev.guid];
  if (event.class.startsWith('sysevent.')) purge(ctx, host, cases);
  else if (counts(event)) record(ctx, host, cases, event);
  else if (!known || !event.vdev) return;
  else if (event.class === 'resource.fs.zfs.removed') cases[event.vdev.guid] = resetCase(ctx, known);
  else if (event.class === 'resource.fs.zfs.statechange' && event.vdev.state === 'online')
    closeCase(ctx, cases, event.vdev.guid);
}

/** Faults a device with too many I/O errors, or degrades one with too many checksum errors. */
export function actOnDiagnosis(
  ctx: ZfsContext,
  host: string,
  guid: string,
  leaf: string,
  error: DiagnosedError,
): void {
  const pool = poolByGuid(ctx.world, host, guid);
  const cases = ctx.world.zfs[host]?.cases;
  const known = cases?.[leaf];
  if (!pool || !cases || !known || pool.isSuspended) return;
  const { timer: _, ...rest } = known;
  cases[leaf] = { ...rest, isSolved: true };
  retireDevice(ctx, host, pool, leaf, error === 'io' ? 'faulted' : 'degraded');
}

/** Clears all cases, as a reboot does. */
export function clearDiagnosisCases(world: ZfsWorld, host: string): void {
  const zfs = world.zfs[host];
  if (zfs) zfs.cases = {};
}

/** A limit of the event daemon for this device: its own, else that of the nearest vdev above; undefined when none is set. */
function limitFor(pool: Pool, guid: string, name: string): number | undefined {
  const vdevs = [...placedVdevs(pool)];
  let placed = vdevs.find(({ vdev }) => vdev.guid === guid);
  while (placed) {
    const value = placed.vdev.settings?.[name];
    if (value !== undefined) return Number(value);
    const above = placed.parent?.guid;
    placed = vdevs.find(({ vdev }) => vdev.guid === above);
  }
  return undefined;
}
