/**
 * Completes or aborts a migration: handles the guest's lock, configuration and replication state, and cleans up its
 * disks.
 */

import { guestConfigFile, guestPath } from '../guests/config.ts';
import { formatGuestConfigFile, type GuestConfigFile, withLock } from '../guests/config-text.ts';
import { runOomKiller, startGuest } from '../guests/lifecycle.ts';
import { withRenamedVolumes } from '../guests/volumes.ts';
import type { Context } from '../kernel/types.ts';
import { isWritable } from '../pmxcfs/cluster-status.ts';
import { commitFile, commitMove } from '../pmxcfs/replicate.ts';
import { sshCommand } from '../pmxcfs/ssh-command.ts';
import { jobsOf, switchJobTargets } from '../replication/jobs.ts';
import { guestStates, saveGuestStates, targetId } from '../replication/state.ts';
import { trafficOf } from '../replication/traffic.ts';
import { freeVolume } from '../storage/allocate.ts';
import { dropSnapshot } from './snapshot.ts';
import { logMigration, logPlain, updateMigration } from './state.ts';
import { abortedText, clockDuration } from './texts.ts';
import type { Migration, MigrationWorld } from './types.ts';

/** Edits the guest's configuration file in the directory of `node`. */
function rewrite<W extends MigrationWorld>(
  ctx: Context<W>,
  { host, kind, vmid }: Migration,
  node: string,
  edit: (text: GuestConfigFile) => GuestConfigFile,
): void {
  const found = guestConfigFile(ctx.world, host, kind.type, vmid, node);
  if (!found || !isWritable(ctx.world, host)) return;
  const text = formatGuestConfigFile(kind.type, edit(found));
  if (text === formatGuestConfigFile(kind.type, found)) return;
  commitFile(ctx, host, guestPath(node, kind.type, vmid), text, text);
}

/** Sets the `migrate` lock, which blocks other changes to the guest. */
export function lockGuest<W extends MigrationWorld>(ctx: Context<W>, migration: Migration): void {
  rewrite(ctx, migration, migration.host, (text) => withLock(text, 'migrate'));
}

/** Removes the lock from the guest's configuration on `node`. */
export function unlockGuest<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  node: string,
): void {
  rewrite(ctx, migration, node, (text) => withLock(text, undefined));
}

/** Moves the configuration file to the target's directory, with the new volume names. Returns false without quorum. */
export function moveConfig<W extends MigrationWorld>(ctx: Context<W>, migration: Migration): boolean {
  const { host, kind, vmid, target, volumes } = migration;
  if (!isWritable(ctx.world, host)) return false;
  const names = new Map(volumes.map(({ volume, copy = volume }) => [volume, copy]));
  rewrite(ctx, migration, host, (text) => withRenamedVolumes(text, names));
  commitMove(ctx, host, guestPath(host, kind.type, vmid), guestPath(target, kind.type, vmid));
  return true;
}

/**
 * Transfers the guest's replication state to the target and reverses the direction of the job between the two nodes.
 */
export function handOverReplication<W extends MigrationWorld>(ctx: Context<W>, before: Migration): Migration {
  const { host, target, vmid } = before;
  const hasJob = jobsOf(ctx.world, host).some(({ guest }) => guest === vmid);
  if (!hasJob && before.kind.type !== 'lxc') return before;
  const { [targetId({ target })]: targetState, ...others } = guestStates(ctx.world, host, vmid);
  const states =
    targetState === undefined ? others : { ...others, [targetId({ target: host })]: targetState };
  const command = `pvesr set-state ${vmid} \\''${JSON.stringify(states)}'\\'`;
  const ssh = sshCommand(ctx.world, host, target, trafficOf(ctx.world, before).address);
  const migration = logMigration(ctx, before, `# ${ssh} ${command}`);
  if (!hasJob) return migration;
  saveGuestStates(ctx, host, vmid, {});
  saveGuestStates(ctx, target, vmid, states);
  switchJobTargets(ctx, host, vmid, target, host);
  return migration;
}

function durationOf({ startedAtMs }: Migration, nowMs: number): string {
  return `(duration ${clockDuration(nowMs - startedAtMs)})`;
}

function emitEnded<W extends MigrationWorld>(
  ctx: Context<W>,
  { host, vmid, target }: Migration,
  error?: string,
) {
  const payload = { vmid, target };
  ctx.emit('migration.ended', error === undefined ? payload : { ...payload, error }, host);
}

/** Completes a migration whose guest has moved. Frees the source volumes, except the replicated ones. */
export function finish<W extends MigrationWorld>(ctx: Context<W>, before: Migration): void {
  const { host, volumes, target, hasProblems } = before;
  for (const { volume, isReplicated } of volumes) if (!isReplicated) freeVolume(ctx, host, volume);
  unlockGuest(ctx, before, target);
  const migration = logMigration(
    ctx,
    before,
    `${hasProblems ? 'ERROR: migration finished with problems' : 'migration finished successfully'} ${durationOf(before, ctx.nowMs)}`,
  );
  updateMigration(ctx, migration, { result: hasProblems ? { error: 'migration problems' } : 'ok' });
  emitEnded(ctx, migration);
  runOomKiller(ctx, target);
}

/** Ends a failed migration without cleaning up. Its task ends with `taskError`. */
export function endWithError<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  error: string,
  taskError = error,
): void {
  emitEnded(ctx, updateMigration(ctx, migration, { result: { error: taskError } }), error);
}

/** Aborts a migration and cleans up. The guest stays on the source node. */
export function abort<W extends MigrationWorld>(ctx: Context<W>, before: Migration, error: string): void {
  const { host, target, volumes, phase } = before;
  for (const { copy, isReplicated } of volumes) {
    if (copy !== undefined && !isReplicated) freeVolume(ctx, target, copy);
  }
  const tidied = dropSnapshot(ctx, before)
    ? logPlain(ctx, before, 'send/receive failed, cleaning up snapshot(s)..')
    : before;
  if (phase > 0) unlockGuest(ctx, before, host);
  const duration = durationOf(before, ctx.nowMs);
  const isStartedAgain = before.mode === 'restart' && startGuest(ctx, host, before.vmid).ok;
  const restart = isStartedAgain ? ['start final cleanup', 'start container on source node'] : [];
  const bitmaps = volumes.flatMap(({ key, isTracked }) =>
    isTracked ? [`${key}: removing block-dirty-bitmap 'repl_${key}'`] : [],
  );
  const aborted = abortedText(ctx.nowMs - before.startedAtMs, error);
  const lines = {
    0: [aborted],
    1: [`ERROR: ${error}`, 'aborting phase 1 - cleanup resources', ...bitmaps, ...restart, aborted],
    2: [
      `ERROR: online migrate failure - ${error}`,
      'aborting phase 2 - cleanup resources',
      'migrate_cancel',
      ...bitmaps,
      `ERROR: migration finished with problems ${duration}`,
    ],
  };
  const now = logMigration(ctx, tidied, ...lines[phase]);
  endWithError(ctx, now, error, phase === 2 ? 'migration problems' : 'migration aborted');
}
