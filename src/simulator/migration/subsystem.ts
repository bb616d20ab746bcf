/** Registers the timers and event listeners of the migration subsystem. */
import { skippedFreezeLines } from '../guests/skipped-freeze.ts';
import type { Subsystem } from '../kernel/types.ts';
import { runOf } from '../replication/run-state.ts';
import '../hardware/events.ts';
import { continueAfterReplication, runMigrationStep } from './on-demand.ts';
import { logMigration, logPlain, migrationOf } from './state.ts';
import type { MigrationWorld } from './types.ts';

/** Creates the subsystem. All of its state is in the World. */
export function migrationSubsystem<W extends MigrationWorld>(): Subsystem<W> {
  return {
    name: 'migration',
    keepsTopology: ['migration.step', 'migration.moved', 'migration.ended'],
    timers: { 'migration.step': runMigrationStep },
    listeners: {
      'replication.said': (ctx, { host = '', data: { job, text } }) => {
        if (!runOf(ctx.world, host, job)?.isForMigration) return;
        const migration = migrationOf(ctx.world, host, job.slice(0, job.indexOf('-')));
        if (migration === undefined || migration.result !== undefined) return;
        // This is printed past the job's own log.
        const skipped = text.startsWith('guest =>')
          ? skippedFreezeLines(ctx.world, host, migration.vmid)
          : [];
        logMigration(ctx, logPlain(ctx, migration, ...skipped), text);
      },
      'replication.ended': (ctx, { host = '', data: { job, guest, error } }) => {
        if (runOf(ctx.world, host, job)?.isForMigration) continueAfterReplication(ctx, host, guest, error);
      },
      'hardware.power-off': (ctx, { host = '' }) => {
        delete ctx.world.migrations[host];
      },
    },
  };
}
