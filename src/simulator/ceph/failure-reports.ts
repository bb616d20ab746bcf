/** Determines when the monitors mark a silent (unresponsive) OSD down. The values are Ceph's defaults. */
import type { CephCluster, Osd } from './types.ts';

/**
 * The time until an OSD failure is detected: `osd_heartbeat_grace` plus `osd_heartbeat_interval`. Recorded failures
 * took 24 to 27 s.
 */
export const DETECTION_MS = 26_000;
/** The number of hosts whose OSDs must report a failure (`mon_osd_min_down_reporters`). */
export const MIN_REPORTERS = 2;
/** The time after which the monitors mark a silent OSD down even without reports (`mon_osd_report_timeout`). */
export const REPORT_TIMEOUT_MS = 900_000;

/** OSDs that can report a failure. */
export function reporters({ osds }: CephCluster): readonly Osd[] {
  return osds.filter(({ isUp, silentSinceMs }) => isUp && silentSinceMs === undefined);
}

/**
 * Updates `reportersSinceMs`, from which the grace period counts. It restarts when the monitors regain their
 * majority, or when a second host can report again.
 */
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
