/** Registers the timers and event listeners of the storage replication subsystem. */
import type { Subsystem } from '../kernel/types.ts';
import '../hardware/events.ts';
import { guestOfPath } from '../pmxcfs/guests.ts';
import { REPLICATION_CFG } from './jobs.ts';
import { runReplicationStep } from './on-demand.ts';
import { beginRound, continueRound, planRound } from './scheduler.ts';
import type { ReplicationWorld } from './types.ts';

/** Creates the subsystem. All of its state is in the World. */
export function replicationSubsystem<W extends ReplicationWorld>(): Subsystem<W> {
  return {
    name: 'replication',
    keepsTopology: [
      'replication.round',
      'replication.round-failed',
      'replication.job-failed',
      'replication.started',
      'replication.step',
      'replication.said',
      'replication.ended',
    ],
    timers: {
      'replication.round': (ctx, { host }) => beginRound(ctx, host),
      'replication.step': runReplicationStep,
    },
    listeners: {
      'replication.ended': (ctx, { host = '' }) => continueRound(ctx, host),
      'os.unit-ready': (ctx, { host = '', data }) => {
        if (data.unit === 'pvescheduler') planRound(ctx, host);
      },
      'pmxcfs.changed': (ctx, { data: { path } }) => {
        if (path !== REPLICATION_CFG && guestOfPath(path) === undefined) return;
        for (const host of Object.keys(ctx.world.pmxcfs.hosts)) planRound(ctx, host);
      },
      'hardware.power-off': (ctx, { host = '' }) => {
        const state = ctx.world.replication[host];
        if (state === undefined) return;
        ctx.cancel(state.timer);
        delete ctx.world.replication[host];
      },
    },
  };
}
