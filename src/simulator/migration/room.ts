/** Registers the timers and event listeners of the migration subsystem. */
import type { Room } from '../kernel/types.ts';
import { runOf } from '../replication/say.ts';
import '../hardware/events.ts';
import { migrationOf, say } from './say.ts';
import { goOnAfterReplication, step } from './steps.ts';
import type { MigrationWorld } from './types.ts';

/** Creates the subsystem. All of its state is in the World. */
export function migrationRoom<W extends MigrationWorld>(): Room<W> {
  return {
    name: 'migration',
    steady: ['migration.step', 'migration.moved', 'migration.ended'],
    timers: { 'migration.step': step },
    listeners: {
      'replication.said': (ctx, { host = '', data: { job, text } }) => {
        if (!runOf(ctx.world, host, job)?.isForMigration) return;
        const migration = migrationOf(ctx.world, host, job.slice(0, job.indexOf('-')));
        if (migration !== undefined && migration.result === undefined) say(ctx, migration, text);
      },
      'replication.ended': (ctx, { host = '', data: { job, guest, error } }) => {
        if (runOf(ctx.world, host, job)?.isForMigration) goOnAfterReplication(ctx, host, guest, error);
      },
      'hardware.power-off': (ctx, { host = '' }) => {
        delete ctx.world.migrations[host];
      },
    },
  };
}
