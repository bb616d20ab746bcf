/** Finds risks in the health and redundancy of ZFS pools for the cluster report. */
import type { Pool, Vdev } from '../inventory.ts';
import type { RiskCode } from './codes.ts';
import type { Finding } from './finding.ts';

/** Whether losing this vdev loses the pool. */
function isVital(vdev: Vdev): boolean {
  return /data|special|dedup/.test(vdev.class);
}

/** Whether the vdev is a single disk without redundancy whose loss destroys the pool. */
export function isLoneDisk(vdev: Vdev): boolean {
  return isVital(vdev) && vdev.type === 'disk';
}

export function failedDisks({ vdevs }: Pool): string[] {
  return vdevs.flatMap(({ disks }) => disks.filter(({ isFailed }) => isFailed).map(({ name }) => name));
}

/** The failed disks that hot spares have taken over from. */
export function replacedDisks({ vdevs }: Pool): string[] {
  return vdevs.flatMap(({ disks }) => disks.flatMap(({ replaces }) => replaces ?? []));
}

function healthCode(pool: Pool): RiskCode | undefined {
  const hasFailedDisk = failedDisks(pool).length > 0;
  if (hasFailedDisk && pool.state !== undefined && pool.state !== 'DEGRADED') return 'poolDown';
  if (pool.isResilvering) return 'resilvering';
  if (hasFailedDisk) return 'failedDisk';
  if (pool.state === 'DEGRADED' && replacedDisks(pool).length > 0) return 'spareInUse';
  return pool.state && 'unhealthyPool';
}

export function poolFindings(pool: Pool): Finding[] {
  const { node, name } = pool;
  const code = healthCode(pool);
  // A failed cache, log or spare does not endanger the stored data.
  const isIntact =
    code === 'failedDisk' && failedDisks({ ...pool, vdevs: pool.vdevs.filter(isVital) }).length === 0;
  const findings: Finding[] = code ? [{ code, node, name, severity: isIntact ? 'warning' : undefined }] : [];
  if (pool.hasErrors && code !== 'poolDown') findings.push({ code: 'diskErrors', node, name });

  return findings;
}

/** Returns the finding that explains why the pool does not survive the loss of one of the `lost` disks. */
export function poolLossCause(pool: Pool, lost: readonly string[]): Finding {
  const place = { node: pool.node, name: pool.name, isAssumed: pool.assumed !== undefined };
  const health = healthCode(pool);
  const lone = pool.vdevs.filter(isLoneDisk);
  const isLone = lone.some(({ disks }) =>
    disks.some(({ name }) => lost.some((each) => name.startsWith(each))),
  );
  if (health === 'poolDown' || (health && !isLone)) return { code: health, severity: 'critical', ...place };
  const isMixed = lone.length > 0 && lone.length < pool.vdevs.filter(isVital).length;
  return { code: isMixed ? 'loneDisk' : 'noRedundancy', ...place };
}
