/** Helpers for all migration steps: read and update the migration's state, write its log and schedule the next step. */

import type { Vmid } from '../guests/types.ts';
import type { Context } from '../kernel/types.ts';
import { clockText, dateText, wallTime } from '../os/wall-clock.ts';
import { writeTaskLog } from '../tasks/tasks.ts';
import type { Migration, MigrationStep, MigrationWorld } from './types.ts';

/** The running or most recent migration of a guest from this host. */
export function migrationOf(world: MigrationWorld, host: string, vmid: Vmid): Migration | undefined {
  return world.migrations[host]?.[vmid];
}

/** Stores and returns an updated copy of a migration. Migration objects are immutable. */
export function updateMigration<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  changes: Partial<Migration>,
): Migration {
  const next = { ...migration, ...changes };
  const { host, vmid } = migration;
  ctx.world.migrations[host] = { ...ctx.world.migrations[host], [vmid]: next };
  return next;
}

/** Logs lines without a timestamp, as the output of QEMU's block jobs appears. */
export function logPlain<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  ...texts: readonly string[]
): Migration {
  const { host, task, lines } = migration;
  if (task !== undefined) writeTaskLog(ctx, host, task, texts.map((text) => `${text}\n`).join(''));
  return updateMigration(ctx, migration, { lines: [...lines, ...texts], saidAtMs: ctx.nowMs });
}

/** Logs lines, each with a timestamp. */
export function logMigration<W extends MigrationWorld>(
  ctx: Context<W>,
  migration: Migration,
  ...texts: readonly string[]
): Migration {
  const time = wallTime(ctx.world, migration.host, ctx.nowMs);
  const stamp = `${dateText(time)} ${clockText(time)}`;
  return logPlain(
    ctx,
    migration,
    ...texts.flatMap((text) => text.split('\n')).map((text) => `${stamp} ${text}`),
  );
}

/** Schedules the next step after `delayMs`. */
export function scheduleStep<W extends MigrationWorld>(
  ctx: Context<W>,
  { host, vmid, startedAtMs }: Migration,
  step: MigrationStep,
  delayMs: number,
): void {
  ctx.schedule(delayMs, 'migration.step', { host, vmid, startedAtMs, step });
}
