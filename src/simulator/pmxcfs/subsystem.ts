/**
 * Registers the timers and event listeners of the pmxcfs subsystem, which reacts to changes of units, membership and
 * quorum.
 */

import type { Subsystem } from '../kernel/types.ts';
import { failUnit } from '../os/units.ts';
import { ensureBaseFiles } from './base-files.ts';
import '../hardware/events.ts';
import '../os/events.ts';
import '../quorum/events.ts';
import { reloadConfig } from '../quorum/operations.ts';
import { provideBaseFiles } from './base-files.ts';
import { runningPmxcfs } from './cluster-status.ts';
import { startPmxcfs, stopPmxcfs } from './daemon.ts';
import { failDatabase } from './database-failure.ts';
import { publishLrmStatus } from './lrm-status.ts';
import {
  onCorosyncEvent,
  refreshMemberships,
  requestRefresh,
  tryToConnect,
  updateClusterInfo,
} from './membership.ts';
import type { PmxcfsState, PmxcfsWorld } from './types.ts';

const UNIT = 'pve-cluster';

/** The subsystem's initial state, before pve-cluster has run on any host. */
export function emptyPmxcfsState(): PmxcfsState {
  return { hosts: {}, isRefreshDue: false, corosyncNews: {} };
}

/** Creates the subsystem. All of its state is in the World. */
export function pmxcfsSubsystem<W extends PmxcfsWorld>(): Subsystem<W> {
  return {
    name: 'pmxcfs',
    keepsTopology: ['pmxcfs.changed', 'pmxcfs.cluster-log', 'pmxcfs.base-files'],
    timers: {
      'pmxcfs.refresh'(ctx) {
        if (ctx.world.pmxcfs.isRefreshDue) refreshMemberships(ctx);
      },
      'pmxcfs.reconnect'(ctx, { host, pid, isFirst }) {
        const running = runningPmxcfs(ctx.world, host);
        if (running?.process.pid === pid) tryToConnect(ctx, running, isFirst);
      },
      'pmxcfs.reload-corosync'(ctx, { host }) {
        const running = runningPmxcfs(ctx.world, host);
        if (running?.process.isConnected === true) reloadConfig(ctx, host);
      },
      'pmxcfs.base-files'(ctx, { host, pid }) {
        if (runningPmxcfs(ctx.world, host)?.process.pid === pid) provideBaseFiles(ctx, host);
      },
    },
    listeners: {
      'os.unit-started'(ctx, { host, data }) {
        if (host === undefined) return;
        // pveproxy.service runs `pvecm updatecerts` first. During a boot, pve-cluster has already done so.
        if (data.unit === 'pveproxy' && ctx.world.os[host]?.boot === 'up') ensureBaseFiles(ctx, host);
        if (data.unit !== UNIT) return;
        if (startPmxcfs(ctx, host, data.pid)) provideBaseFiles(ctx, host);
        else failUnit(ctx, host, UNIT, 'exit-code', 255, 'stays-down');
      },
      'os.unit-ready'(ctx, { host, data }) {
        if (host !== undefined && data.unit === 'pve-ha-lrm') publishLrmStatus(ctx, host);
      },
      'os.unit-stopped'(ctx, { host, data }) {
        if (host === undefined) return;
        if (data.unit === UNIT) stopPmxcfs(ctx, host, true);
        if (data.unit === 'corosync') requestRefresh(ctx);
      },
      'os.unit-failed'(ctx, { host, data }) {
        if (host === undefined) return;
        // A pmxcfs that was started by hand outlives the failed start of the unit.
        if (data.unit === UNIT && runningPmxcfs(ctx.world, host)?.process.pid === data.pid)
          stopPmxcfs(ctx, host, false);
        if (data.unit === 'corosync') requestRefresh(ctx);
      },
      'os.root-full'(ctx, { host }) {
        if (host !== undefined) failDatabase(ctx, host);
      },
      'hardware.power-off'(ctx, { host }) {
        if (host !== undefined) stopPmxcfs(ctx, host, false);
      },
      'quorum.corosync-ready': onCorosyncEvent,
      'quorum.corosync-ended': onCorosyncEvent,
      'quorum.synchronized': onCorosyncEvent,
      'quorum.gained': onCorosyncEvent,
      'quorum.lost': onCorosyncEvent,
      'quorum.reloaded'(ctx, { host }) {
        const running = host === undefined ? undefined : runningPmxcfs(ctx.world, host);
        if (running?.process.isConnected === true) updateClusterInfo(ctx, running, true);
      },
    },
  };
}
