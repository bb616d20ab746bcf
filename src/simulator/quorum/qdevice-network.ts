/** Tracks the effect of network changes on the connections between corosync-qdevice and qnetd. */
import type { Context } from '../kernel/types.ts';
import { canReachQnetd } from './paths.ts';
import { drawDelayMs, isServerReachable, scheduleConnect } from './qdevice.ts';
import { updateClientTimeout } from './qnetd.ts';
import type { QdeviceProcess } from './state.ts';
import { DEVICE_CLOSED_MS, DEVICE_CONNECT, DEVICE_NO_ECHO, DEVICE_RETRY, nextAttemptMs } from './timing.ts';
import type { QuorumWorld } from './types.ts';

function recheckQdevice(
  ctx: Context<QuorumWorld>,
  host: string,
  qdevice: QdeviceProcess,
  drawRetry: () => number,
): void {
  const { world } = ctx;
  const canReachServer = isServerReachable(world, host, qdevice);
  const disconnectPayload = () => ({ host, pid: qdevice.pid, retryMs: drawRetry() });
  if (qdevice.connection !== 'connected') {
    const waitMs = nextAttemptMs(ctx.nowMs - qdevice.attemptedAtMs, qdevice.isUnanswered);
    if (canReachServer) scheduleConnect(ctx, host, qdevice, waitMs + drawDelayMs(ctx, DEVICE_CONNECT));
    else qdevice.isUnanswered = !canReachQnetd(world, host, qdevice.device.host);
  } else if (canReachServer) {
    ctx.cancel(qdevice.echoTimer);
    delete qdevice.echoTimer;
  } else if (canReachQnetd(world, host, qdevice.device.host)) {
    ctx.schedule(DEVICE_CLOSED_MS, 'quorum.device-closed', disconnectPayload());
  } else {
    qdevice.echoTimer ??= ctx.schedule(
      drawDelayMs(ctx, DEVICE_NO_ECHO),
      'quorum.device-no-echo',
      disconnectPayload(),
    );
  }
}

/** Rechecks every connection after a network or process change, and schedules its closing, timeout or reconnection. */
export function recheckQdevices(ctx: Context<QuorumWorld>): void {
  const { qdevices, qnetds } = ctx.world.quorum;
  let retryMs: number | undefined;
  const drawRetry = () => {
    retryMs ??= drawDelayMs(ctx, DEVICE_RETRY);
    return retryMs;
  };
  for (const [host, qdevice] of Object.entries(qdevices)) {
    if (qdevice.isRegistered) recheckQdevice(ctx, host, qdevice, drawRetry);
  }
  for (const [server, qnetd] of Object.entries(qnetds)) {
    for (const [name, cluster] of Object.entries(qnetd.clusters)) {
      for (const client of Object.values(cluster.clients)) {
        const qdevice = qdevices[client.host];
        const isReachable =
          qdevice !== undefined && canReachQnetd(ctx.world, client.host, qdevice.device.host);
        const isConnected = isReachable && qdevice.port === client.port && qdevice.connection === 'connected';
        updateClientTimeout(ctx, server, name, client, isConnected);
      }
    }
  }
}
