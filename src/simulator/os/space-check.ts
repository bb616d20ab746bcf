/**
 * Schedules the checks that tell when guests run out of space. Their writes are applied lazily, so a check is due
 * after other data was written, and at the earliest time at which their own writes could use up the rest.
 */

import type { Context, KernelWorld } from '../kernel/types.ts';
import { freeBytes, isRootFull } from './files/local-space.ts';
import { DATA_BYTES, type GuestWorkload, HEARTBEAT_INTERVAL_MS } from './guest-workload.ts';
import type { OsWorld } from './types.ts';

declare module '../kernel/types.ts' {
  interface EventMap {
    /** A file system, dataset or pool that a guest writes to has no space left. */
    'os.space-exhausted': Record<string, never>;
    /** The root file system has been full long enough for a daemon's write to fail. */
    'os.root-full': Record<string, never>;
  }
  interface TimerMap {
    'os.root-check': { host: string };
    'zfs.space-check': { host: string };
    'storage.space-check': { host: string };
  }
}

/** With less free space than this, one ZFS record, a guest's writes are refused. */
export const MIN_FREE_BYTES = 2 ** 17;
/** An upper bound for the space that one written byte takes, with padding, copies and metadata. */
const OVERHEAD = 4;
const SECOND_MS = 1000;
/** Even an idle pve-ha-lrm writes its status to /etc/pve this often. */
const DAEMON_WRITE_MS = 5000;

/** Schedules a host's check, by default for the guests' next write, unless an earlier one is pending. */
export function scheduleSpaceCheck(
  ctx: Context<KernelWorld>,
  kind: 'os.root-check' | 'zfs.space-check' | 'storage.space-check',
  host: string,
  atMs = ctx.nowMs + HEARTBEAT_INTERVAL_MS,
): void {
  if (!Number.isFinite(atMs)) return;
  const pending = ctx.world.kernel.timers.find(
    (timer) => timer.kind === kind && 'host' in timer.payload && timer.payload.host === host,
  );
  if (pending && pending.atMs <= atMs) return;
  ctx.cancel(pending?.id);
  ctx.schedule(atMs - ctx.nowMs, kind, { host });
}

/** Whether a workload may need more space: it has not rewritten its whole ring buffer since its last snapshot. */
export function isGrowing(writer: GuestWorkload, snapshotAtMs = 0): boolean {
  const seconds = (writer.writtenUntilAtMs - Math.max(writer.startedAtMs, snapshotAtMs)) / SECOND_MS;
  return seconds * writer.bytesPerSecond < DATA_BYTES;
}

/** The earliest time at which these growing workloads could use up `freeBytes`; infinite if they never can. */
export function earliestFullAtMs(writers: readonly GuestWorkload[], freeBytes: number): number {
  if (freeBytes >= writers.length * DATA_BYTES * OVERHEAD) return Number.POSITIVE_INFINITY;
  const rate = OVERHEAD * writers.reduce((sum, { bytesPerSecond }) => sum + bytesPerSecond, 0);
  const sinceMs = Math.min(...writers.map(({ writtenUntilAtMs }) => writtenUntilAtMs));
  return sinceMs + Math.ceil(freeBytes / rate) * SECOND_MS;
}

/** If the root file system of a Proxmox VE node is full, schedules a check for the next write of a daemon. */
export function watchRootSpace(ctx: Context<OsWorld>, host: string): void {
  if (ctx.world.os[host]?.units['pve-cluster'] && isRootFull(ctx.world, host))
    scheduleSpaceCheck(ctx, 'os.root-check', host, ctx.nowMs + DAEMON_WRITE_MS);
}

export function checkRootSpace(ctx: Context<OsWorld>, host: string): void {
  if (isRootFull(ctx.world, host)) ctx.emit('os.root-full', {}, host);
}

/**
 * Call after a write to a host's local file system. Schedules a check if it is full, or if guests' images could fill
 * the rest.
 */
export function watchImageSpace(ctx: Context<OsWorld>, host: string): void {
  watchRootSpace(ctx, host);
  const os = ctx.world.os[host];
  if (!os?.guestImages) return;
  const atMs = earliestFullAtMs(Object.values(os.guestImages), freeBytes(ctx.world, host, os.files));
  if (Number.isFinite(atMs)) scheduleSpaceCheck(ctx, 'storage.space-check', host);
}
