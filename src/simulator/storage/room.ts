/**
 * Registers the storage subsystem. It activates storages and reports stalled I/O of any storage type as `storage.io`.
 */

import type { Context, Room, SimEvent } from '../kernel/types.ts';
import { activateByDaemon, planActivation } from './zfspool/import.ts';
import '../hardware/events.ts';
import '../zfs/events.ts';
import { storagesOf } from './config.ts';
import { loseFileWriters } from './directory/disks.ts';
import { loseNfsWriters } from './nfs/plugin.ts';
import { pluginOf } from './plugins.ts';
import type { StorageWorld } from './types.ts';

function tellWhatAnswers<W extends StorageWorld>(
  ctx: Context<W>,
  { host = '' }: Pick<SimEvent, 'host'>,
): void {
  const { world } = ctx;
  const stalled = storagesOf(world, host).filter((storage) =>
    pluginOf(storage)?.isStalled(world, host, storage),
  );
  ctx.emit('storage.io', { stalled: stalled.map(({ id }) => id) }, host);
}

/** Reports stalled storages on every node, since the reachability of an NFS server may have changed. */
function reviewServers<W extends StorageWorld>(ctx: Context<W>): void {
  if (!Object.values(ctx.world.hardware.hosts).some(({ exports }) => exports)) return;
  for (const host of Object.keys(ctx.world.zfs)) tellWhatAnswers(ctx, { host });
}

/** Creates the subsystem. All of its state is in the World. */
export function storageRoom<W extends StorageWorld>(): Room<W> {
  return {
    name: 'storage',
    timers: { 'storage.activation-due': (ctx, { host }) => activateByDaemon(ctx, host) },
    listeners: {
      'zfs.pool-exported': (ctx, { host = '' }) => planActivation(ctx, host),
      'hardware.disk-plugged': (ctx, { host = '' }) => planActivation(ctx, host),
      'os.unit-ready'(ctx, { host = '', data }) {
        if (data.unit === 'pvestatd') planActivation(ctx, host);
      },
      'pmxcfs.changed'(ctx, { data }) {
        if (data.path === 'storage.cfg')
          for (const host of Object.keys(ctx.world.zfs)) planActivation(ctx, host);
      },
      'hardware.power-off'(ctx, { host = '' }) {
        loseFileWriters(ctx, host);
        loseNfsWriters(ctx, host);
        reviewServers(ctx);
      },
      'hardware.address': reviewServers,
      'hardware.cable': reviewServers,
      'hardware.heal': reviewServers,
      'hardware.nic': reviewServers,
      'hardware.partition': reviewServers,
      'hardware.path': reviewServers,
      'hardware.switch': reviewServers,
      'os.booted': reviewServers,
      'ceph.io': tellWhatAnswers,
      'zfs.pool-suspended': tellWhatAnswers,
      'zfs.pool-resumed': tellWhatAnswers,
    },
  };
}
