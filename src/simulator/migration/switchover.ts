/**
 * The final steps of a live migration: the VM's memory is copied in rounds, then the VM pauses briefly and resumes on
 * the target.
 */

import { guestConfig, guestMemoryBytes } from '../guests/config.ts';
import { beginAnswering, updateHangingGuests } from '../guests/hanging.ts';
import { closeSpan } from '../guests/heartbeat.ts';
import { addRunningGuest, bootMsOf, endGuest, guestWithPid } from '../guests/lifecycle.ts';
import type { RunningGuest } from '../guests/types.ts';
import { beginWriting, diskOf, endWriting } from '../guests/written-data.ts';
import type { Context } from '../kernel/types.ts';
import { bytesText } from '../os/format.ts';
import { allocatePid } from '../os/units.ts';
import { type Traffic, trafficOf } from '../replication/traffic.ts';
import { mirrorVolume } from '../storage/mirror-volume.ts';
import { abort, handOverReplication, moveConfig } from './finish.ts';
import { type MemoryLimits, memoryLimits } from './limits.ts';
import { type Precopy, precopy, usedMemoryBytes } from './memory.ts';
import { mirrorError } from './mirror-texts.ts';
import { type ReleaseVariants, releaseVariantsOf } from './release-texts.ts';
import { onlineDisks } from './snapshot.ts';
import { logMigration, logPlain, scheduleStep, updateMigration } from './state.ts';
import type { LocalVolume, Migration, MigrationWorld } from './types.ts';

const SECOND_MS = 1000;
/** The delay before the first pages are sent. */
const SETUP_MS = 800;
/** The duration of the final clean-up on both nodes. */
const CLEANUP_MS = 3000;

function memoryOf(world: MigrationWorld, { host, vmid }: Migration): number {
  return guestMemoryBytes(guestConfig(world, host, 'qemu', vmid) ?? {});
}

function planOf(world: MigrationWorld, migration: Migration): Precopy {
  const { bytesPerSecond, pauseMs } = memoryLimits(world, migration);
  return precopy(usedMemoryBytes(memoryOf(world, migration)), undefined, bytesPerSecond, pauseMs);
}

/** QEMU's cache of sent pages: a tenth of the memory, as the next power of two. */
function cacheBytes(memoryBytes: number): number {
  let bytes = 1;
  while (bytes < memoryBytes / 10) bytes *= 2;
  return bytes;
}

function openingLines(
  memoryBytes: number,
  { vmid }: Migration,
  { bytesPerSecond: limit, pauseMs }: MemoryLimits,
  { isInsecure, address }: Traffic,
): readonly string[] {
  const socket = isInsecure ? `tcp:${address}:60000` : `unix:/run/qemu-server/${vmid}.migrate`;
  return [
    `starting online/live migration on ${socket}`,
    'set migration capabilities',
    ...(limit === Number.POSITIVE_INFINITY ? [] : [`migration speed limit: ${bytesText(limit, 1)}/s`]),
    `migration downtime limit: ${pauseMs} ms`,
    `migration cachesize: ${bytesText(cacheBytes(memoryBytes), 1)}`,
    'set migration parameters',
    `start migrate command to ${socket}`,
  ];
}

/** The bytes sent after `ms`. The rounds run back to back. */
function sentAfter({ rounds }: Precopy, ms: number): number {
  let leftMs = ms;
  let sent = 0;
  for (const round of rounds) {
    const share = Math.min(1, leftMs / round.ms);
    sent += round.bytes * share;
    leftMs -= round.ms;
    if (leftMs <= 0) break;
  }
  return sent;
}

/** Copies the memory and logs the progress every second. */
export function copyMemory<W extends MigrationWorld>(ctx: Context<W>, before: Migration): void {
  const memoryBytes = memoryOf(ctx.world, before);
  const plan = planOf(ctx.world, before);
  const ms = ctx.nowMs - before.stepAtMs;
  const leftMs = SETUP_MS + plan.copyMs - ms;
  const sent = sentAfter(plan, Math.max(0, ms - SETUP_MS));
  const amount = `${bytesText(sent, 1)} of ${bytesText(memoryBytes, 1)} VM-state`;
  const speed = `${bytesText((sent / Math.max(1, ms)) * SECOND_MS, 1)}/s`;
  const lines =
    ms === 0
      ? openingLines(memoryBytes, before, memoryLimits(ctx.world, before), trafficOf(ctx.world, before))
      : [`migration active, transferred ${amount}, ${speed}`];
  const migration = logMigration(ctx, before, ...lines);
  if (leftMs > SECOND_MS) scheduleStep(ctx, migration, 'memory', SECOND_MS);
  else scheduleStep(ctx, migration, 'switch', Math.max(0, leftMs) + plan.pauseMs);
}

/** Ends the VM's process on the source and continues it on the target in the same state. */
function moveProcess<W extends MigrationWorld>(
  ctx: Context<W>,
  { host, target, vmid }: Migration,
  guest: RunningGuest,
  pauseMs: number,
): void {
  const os = ctx.world.os[target];
  if (!os) return;
  const { type, phase, isPaused, machine } = guest;
  const disk = diskOf(ctx.world, target, guest, host);
  if (phase === 'up') closeSpan(ctx.world.guests, vmid, ctx.nowMs - pauseMs);
  endGuest(ctx, host, vmid, 'moved');
  const moved: RunningGuest = {
    vmid,
    type,
    pid: allocatePid(os),
    startedAtMs: ctx.nowMs,
    phase,
    ...(isPaused ? { isPaused } : {}),
    ...(machine === undefined ? {} : { machine }),
    ...(disk === undefined ? {} : { disk }),
  };
  addRunningGuest(ctx, target, moved);
  if (phase === 'up') beginAnswering(ctx, target, moved);
  if (phase === 'booting') {
    const of = { host: target, vmid, pid: moved.pid };
    moved.phaseTimer = ctx.schedule(bootMsOf(ctx.world, moved), 'guests.booted', of);
    updateHangingGuests(ctx, target);
  }
}

function closingLines(
  { logsTransferred }: ReleaseVariants,
  plan: Precopy,
  memoryBytes: number,
): readonly string[] {
  const seconds = Math.floor((SETUP_MS + plan.copyMs) / SECOND_MS);
  const speed = `average migration speed: ${bytesText(memoryBytes / seconds, 1)}/s - downtime ${plan.pauseMs} ms`;
  return [
    ...(seconds > 0 ? [speed] : []),
    ...(logsTransferred ? [`migration completed, transferred ${bytesText(plan.sentBytes, 1)} VM-state`] : []),
    'migration status: completed',
  ];
}

function mirrorEnds({ job, completingMessage }: ReleaseVariants, migration: Migration): readonly string[] {
  const volumes = onlineDisks(migration);
  if (volumes.length === 0) return [];
  return [
    "all 'mirror' jobs are ready",
    ...volumes.flatMap((disk) => [
      `${job(disk)}: ${completingMessage}`,
      `${job(disk)}: Completed successfully.`,
    ]),
    ...volumes.map((disk) => `${job(disk)}: mirror-job finished`),
  ];
}

/** Stops the guest's writes and brings the disk mirrors up to date. Returns the first disk for which that fails. */
function settleDisks<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  guest: RunningGuest,
): LocalVolume | undefined {
  const { host, target } = migration;
  if (guest.phase === 'up') endWriting(ctx, host, guest);
  return onlineDisks(migration).find(
    ({ volume, copy = volume }) => !mirrorVolume(ctx, { host, volume, target, copy }),
  );
}

/** Switches the VM over to the target once its memory has been copied. */
export function switchOver<W extends MigrationWorld>(ctx: Context<W>, before: Migration): void {
  const { host, vmid, pid = 0, target } = before;
  const guest = guestWithPid(ctx.world, { host, vmid, pid });
  if (guest === undefined) {
    abort(ctx, before, `VM ${vmid} not running`);
    return;
  }
  const hasFailedWrite = guest.outOfSpace === 'io-error' || guest.outOfSpace === 'fails';
  if (guest.isHanging && !guest.isPaused && !hasFailedWrite) {
    // QEMU releases a disk only after all pending writes have completed.
    scheduleStep(ctx, before, 'switch', SECOND_MS);
    return;
  }
  const variants = releaseVariantsOf(ctx.world, before);
  const memoryBytes = memoryOf(ctx.world, before);
  const plan = planOf(ctx.world, before);
  // The guest's disk is looked up in its configuration, so writes must stop before that file is moved.
  const failed = settleDisks(ctx, before, guest);
  if (failed !== undefined || !moveConfig(ctx, before)) {
    if (guest.phase === 'up') beginWriting(ctx, host, guest);
    abort(
      ctx,
      before,
      failed === undefined
        ? `failed to move config to node '${target}' - Permission denied`
        : mirrorError(variants.job(failed)),
    );
    return;
  }
  moveProcess(ctx, before, guest, plan.pauseMs);
  ctx.emit('migration.moved', { vmid, source: host, pauseMs: plan.pauseMs }, target);
  const logged = logPlain(
    ctx,
    logMigration(ctx, before, ...closingLines(variants, plan, memoryBytes)),
    ...mirrorEnds(variants, before),
  );
  const handed = handOverReplication(ctx, logged);
  const hasDisks = onlineDisks(before).length > 0;
  const last = hasDisks
    ? logMigration(ctx, handed, 'stopping NBD storage migration server on target.')
    : handed;
  scheduleStep(ctx, updateMigration(ctx, last, { hasMoved: true }), 'end', CLEANUP_MS);
}
