/** When the monitors mark a silent OSD down. The values are Ceph's defaults. */
import type { CephCluster, Osd } from './types.ts';

/** `osd_heartbeat_grace` plus `osd_heartbeat_interval`. Recorded failures took 24 to 27 s. */
export const DETECTION_MS = 26_000;
/** `mon_osd_min_down_reporters`, counted by host. */
export const MIN_REPORTERS = 2;
/** `mon_osd_report_timeout`: after this long, the monitors need no reporters. */
export const REPORT_TIMEOUT_MS = 900_000;

/** OSDs that can report a failure. */
export function reporters({ osds }: CephCluster): readonly Osd[] {
  return osds.filter(({ isUp, silentSinceMs }) => isUp && silentSinceMs === undefined);
}

/** The grace period starts again when the monitors regain their majority, or when a second host can report again. */
export function trackReporters(cluster: CephCluster, nowMs: number): void {
  const hosts = new Set(reporters(cluster).map(({ host }) => host));
  if (cluster.quorum.length > 0 && hosts.size >= MIN_REPORTERS) cluster.reportersSinceMs ??= nowMs;
  else delete cluster.reportersSinceMs;
}

/** When the OSD will be marked down if nothing else changes. */
export function downAtMs(cluster: CephCluster, { isUp, silentSinceMs }: Osd): number | undefined {
  const { reportersSinceMs, quorumSinceMs } = cluster;
  if (!isUp || silentSinceMs === undefined) return undefined;
  return reportersSinceMs === undefined
    ? Math.max(silentSinceMs, quorumSinceMs) + REPORT_TIMEOUT_MS
    : Math.max(silentSinceMs, reportersSinceMs) + DETECTION_MS;
}
