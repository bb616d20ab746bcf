/** Starts and stops a guest's synthetic disk writes, and detects lost writes when the guest starts again. */
import type { Context } from '../kernel/types.ts';
import { HEARTBEAT_INTERVAL_MS } from '../os/guest-workload.ts';
import { lastWriteMs, startGuestWrites, stopGuestWrites } from '../storage/guest-writes.ts';
import type { VolumeId } from '../storage/types.ts';
import { guestConfig } from './config.ts';
import { systemVolume } from './disks.ts';
import { isAnswering } from './heartbeat.ts';
import type { GuestsWorld, LostData, RunningGuest, Vmid } from './types.ts';

/** The write rate of an idle server with logs and a small database. */
const BYTES_PER_SECOND = 20_000;
/** The disk space of an installed operating system. */
export const SYSTEM_BYTES = { windows: 4 * 2 ** 30, other: 2 * 2 ** 30 } as const;

/**
 * The system volume of a guest on `host`, according to the configuration that node `viewer` sees; undefined if it
 * does not exist.
 */
export function diskOf(
  world: GuestsWorld,
  host: string,
  { vmid, type, disk }: RunningGuest,
  viewer = host,
): VolumeId | undefined {
  const config = guestConfig(world, viewer, type, vmid, host);
  return config ? systemVolume(world, host, config)?.id : disk;
}

/**
 * The acknowledged writes that a disk lacks if its data ends at `keptUntilMs`, from the first of them to the last.
 * Writes that an earlier start has already lost do not count again.
 */
export function missingWrites(
  { guests, kernel }: GuestsWorld,
  vmid: Vmid,
  keptUntilMs = Number.NEGATIVE_INFINITY,
): Pick<LostData, 'fromMs' | 'untilMs'> | undefined {
  const known = guests.lostData[vmid] ?? [];
  const missing = (guests.answering[vmid] ?? [])
    .map(({ sinceMs, untilAtMs = kernel.nowMs }) => ({
      fromMs: Math.max(sinceMs, keptUntilMs),
      untilMs: untilAtMs,
    }))
    // A gap of up to one heartbeat interval does not count as a loss.
    .filter(({ fromMs, untilMs }) => untilMs - fromMs > HEARTBEAT_INTERVAL_MS)
    .filter((span) => !known.some((lost) => lost.fromMs <= span.fromMs && span.untilMs <= lost.untilMs));
  const [first, last] = [missing[0], missing.at(-1)];
  return first && last && { fromMs: first.fromMs, untilMs: last.untilMs };
}

/** Starts the writes of a booted guest, after recording any data lost since it last answered. */
export function beginWriting<W extends GuestsWorld>(
  ctx: Context<W>,
  host: string,
  guest: RunningGuest,
  isResuming = false,
): void {
  const { world } = ctx;
  const disk = diskOf(world, host, guest);
  if (disk === undefined) return;
  guest.disk = disk;
  if (guest.isHanging) return;
  const { vmid } = guest;
  const lastHeartbeatMs = lastWriteMs(world, host, disk);
  // Writes that were waiting while the guest hung are completed, not lost. Nor is anything lost while another copy
  // still answers.
  const lost =
    isResuming || isAnswering(world.guests, vmid) ? undefined : missingWrites(world, vmid, lastHeartbeatMs);
  if (lost) {
    const found = { foundAtMs: ctx.nowMs, ...lost, isEverything: lastHeartbeatMs === undefined };
    world.guests.lostData[vmid] = [...(world.guests.lostData[vmid] ?? []), found];
    ctx.emit('guests.data-lost', { vmid, ...lost }, host);
  }
  const isWindows = /^w/.test(guestConfig(world, host, guest.type, vmid)?.ostype ?? '');
  const systemBytes = isWindows ? SYSTEM_BYTES.windows : SYSTEM_BYTES.other;
  startGuestWrites(ctx, host, disk, { bytesPerSecond: BYTES_PER_SECOND, seed: Number(vmid), systemBytes });
}

/** Stops the guest's writes, because it exits or its disk is about to be used elsewhere. */
export function endWriting<W extends GuestsWorld>(ctx: Context<W>, host: string, guest: RunningGuest): void {
  const disk = diskOf(ctx.world, host, guest);
  if (disk !== undefined) stopGuestWrites(ctx, host, disk);
}
