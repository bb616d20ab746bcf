/** Connects a Ceph client to the monitors, which serve the cluster maps only while they have quorum. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { monitorsAnswer } from '#simulator/ceph/reach.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { Process, Resume, Wait } from '../../types.ts';

declare module '../../program-state.ts' {
  interface ProgramStateMap {
    ceph: { readonly sinceMs: number };
  }
}

const POLL_INTERVAL_MS = 1000;

/** Waits for the monitors. Returns undefined after `timeoutMs`, or if the node has no ceph.conf. */
export function* connect(
  process: Process,
  timeoutMs: number,
): Generator<Wait, CephCluster | undefined, Resume> {
  const { ctx, host } = process;
  const cluster = cephClusterOf(ctx.world, host);
  if (cluster === undefined || monitorsAnswer(ctx.world, cluster, host)) return cluster;
  const { sinceMs } = process.ensureState('ceph', () => ({ kind: 'ceph', sinceMs: ctx.nowMs }));
  while (!monitorsAnswer(ctx.world, cluster, host)) {
    if (ctx.nowMs - sinceMs >= timeoutMs) return undefined;
    yield { for: 'event', ms: POLL_INTERVAL_MS };
  }
  return cluster;
}
