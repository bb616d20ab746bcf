/** The ZFS subsystem: timer, event and input handlers for all hosts. */

import type { SubsystemFactory } from '../kernel/types.ts';
import { blockDevice } from '../os/disks/block-devices.ts';
import { failUnit } from '../os/units.ts';
import { mountBelow } from './dataset/mount.ts';
import { checkDatasetSpace } from './space/guest-space.ts';
import './events.ts';
import { crashWorkloads, scheduleHeartbeatSync, syncHeartbeats } from './guest-workload.ts';
import { resetKernelEvents } from './kernel-events.ts';
import { loadModule } from './parameters.ts';
import { importFromCache, writeCacheFile } from './pool/cache-file.ts';
import { resilverDeferred } from './pool/deferred.ts';
import { actOnDiagnosis, clearDiagnosisCases, diagnoseEvent } from './pool/diagnosis.ts';
import {
  activateSpare,
  handleDiskAdded,
  handleDiskGrown,
  handleDiskRemoved,
  isZedRunning,
  onDeviceFailed,
  onDiskPartitioned,
  onDiskPlugged,
  onDiskPulled,
} from './pool/event-daemon.ts';
import { endExpansion } from './pool/expansion.ts';
import { finishReplacements } from './pool/finish-replacements.ts';
import { unloadHostPools } from './pool/host-stop.ts';
import { onDeviceOverwritten } from './pool/overwritten.ts';
import { endPass } from './pool/passes.ts';
import { endRemoval } from './pool/removal.ts';
import { openRootPool } from './pool/root-pool.ts';
import { suspend } from './pool/suspension.ts';
import { importedPools, poolByGuid, poolByName, type ZfsContext } from './pool-state.ts';
import { endRebuild } from './rebuild.ts';
import { endScan } from './scan.ts';
import { fillPool, fillSchema } from './space/full-pool.ts';
import { syncOpenGroup } from './txg.ts';
import type { OpenZfsVersion, Pool, ZfsHost, ZfsWorld } from './types.ts';
import { poolLeaves } from './vdev/tree.ts';

/** A host with OpenZFS installed and no pools. `hostId`: eight hexadecimal digits. */
export function emptyZfsHost(version: OpenZfsVersion, hostId: string): ZfsHost {
  return {
    version,
    hostId,
    pools: {},
    labels: {},
    parameters: {},
    kernelEvents: [],
    nextKernelEventId: 1,
    cases: {},
  };
}

/** Wraps a pool's timer handler so that it does nothing if the pool is no longer imported. */
function poolTimer(handler: (ctx: ZfsContext, host: string, pool: Pool) => void) {
  return (ctx: ZfsContext, { host, pool }: { readonly host: string; readonly pool: string }) => {
    const found = poolByGuid(ctx.world, host, pool);
    if (found) handler(ctx, host, found);
  };
}

export const zfsSubsystem: SubsystemFactory<ZfsWorld> = () => ({
  name: 'zfs',
  keepsTopology: ['zfs.space-check'],
  timers: {
    'zfs.space-check': (ctx, { host }) => checkDatasetSpace(ctx, host),
    'zfs.sync': (ctx, { host, pool }) => syncOpenGroup(ctx, host, pool),
    'zfs.notes-due': (ctx, { host }) => syncHeartbeats(ctx, host),
    'zfs.scan-done': poolTimer(endScan),
    'zfs.rebuild-done': (ctx, { host, pool: guid, topLevel }) => {
      const pool = poolByGuid(ctx.world, host, guid);
      if (pool) endRebuild(ctx, host, pool, topLevel);
    },
    'zfs.removal-done': poolTimer(endRemoval),
    'zfs.expansion-done': poolTimer(endExpansion),
    'zfs.pass-done': (ctx, { host, pool, leaf, what }) => endPass(ctx, host, pool, leaf, what),
    'zfs.disk-gone': (ctx, { host, disk }) => handleDiskRemoved(ctx, host, disk),
    'zfs.disk-grown': (ctx, { host, disk }) => handleDiskGrown(ctx, host, disk),
    'zfs.disk-there': (ctx, { host, disk }) => handleDiskAdded(ctx, host, disk),
    'zfs.diagnosed': (ctx, { host, pool, leaf, error }) => actOnDiagnosis(ctx, host, pool, leaf, error),
    'zfs.spare-in': (ctx, { host, pool, leaf }) => activateSpare(ctx, host, pool, leaf),
  },
  listeners: {
    'zfs.scan-finished': (ctx, { host = '', data }) => {
      const pool = poolByName(ctx.world, host, data.pool);
      if (!pool) return;
      finishReplacements(ctx, host, pool);
      if (data.function === 'resilver') resilverDeferred(ctx, host, pool);
    },
    'zfs.rebuild-finished': (ctx, { host = '', data }) => {
      const pool = poolByName(ctx.world, host, data.pool);
      if (pool) finishReplacements(ctx, host, pool);
    },
    'zfs.kernel-event': (ctx, { host = '', data }) => {
      if (data.class === 'sysevent.fs.zfs.config_sync') writeCacheFile(ctx, host);
      if (isZedRunning(ctx.world, host)) diagnoseEvent(ctx, host, data.id);
    },
    'zfs.device-state': (ctx, { host = '', data }) => {
      const isOut = data.state !== 'online' && data.state !== 'offline';
      if (isOut) onDeviceFailed(ctx, host, data.pool, data.device);
      scheduleHeartbeatSync(ctx, host);
    },
    'zfs.write-refused': (ctx, { host = '', data }) => {
      const pool = poolByName(ctx.world, host, data.pool);
      const leaf = pool && poolLeaves(pool).find(({ guid }) => guid === data.leaf);
      if (!pool || !leaf) return;
      const device = blockDevice(ctx.world, host, leaf.path);
      if (device?.disk && !pool.isSuspended)
        ctx.emit('os.io-error', { disk: device.disk, type: 'write', offsetBytes: device.startBytes }, host);
      suspend(ctx, host, pool, leaf);
    },
    'os.boot-started': (ctx, { host = '' }) => {
      loadModule(ctx, host);
      openRootPool(ctx, host);
    },
    'os.unit-started': (ctx, { host = '', data: { unit } }) => {
      if (unit === 'zfs-import-cache' && !importFromCache(ctx, host))
        failUnit(ctx, host, unit, 'exit-code', 1);
      if (unit === 'zfs-mount')
        for (const pool of importedPools(ctx.world, host)) mountBelow(ctx, host, pool, pool.name);
    },
    'hardware.disk-errors': (ctx, { host = '' }) => {
      syncHeartbeats(ctx, host);
      scheduleHeartbeatSync(ctx, host);
    },
    'hardware.disk-pulled': (ctx, { host = '', data }) => {
      syncHeartbeats(ctx, host);
      onDiskPulled(ctx, host, data.disk);
    },
    'hardware.disk-plugged': (ctx, { host = '', data }) => onDiskPlugged(ctx, host, data.disk),
    'hardware.partitioned': (ctx, { host = '', data }) => onDiskPartitioned(ctx, host, data.disk),
    'hardware.power-off': (ctx, { host = '', data }) => {
      crashWorkloads(ctx, host);
      unloadHostPools(ctx, host, data.reason === 'shutdown');
      resetKernelEvents(ctx.world, host);
      clearDiagnosisCases(ctx.world, host);
    },
    'device.overwritten': (ctx, { host = '', data }) => onDeviceOverwritten(ctx, host, data),
  },
  inputs: { 'zfs.fill': { schema: fillSchema, apply: fillPool } },
});
