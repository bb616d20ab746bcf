/** Finds risks in Ceph's health, daemons and pool settings for the cluster report. */

import type { Cluster } from '../assumptions.ts';
import type { Ceph } from '../inventory.ts';
import type { Row } from '../report/types.ts';
import type { Finding } from './finding.ts';

/** The health messages that a stopped OSD or monitor causes. */
export const DAEMON_MESSAGES = {
  osdDown: /osds?\)? down|degraded|undersized|OSD_(?:HOST_)?DOWN/i,
  monitorDown: /mons? down|MON_DOWN/i,
} as const;

function daemonFindings({ osds, monitors }: Ceph): Finding[] {
  return [
    ...osds
      .filter(({ isDown, isOut }) => isDown || isOut)
      .map(({ id, node, isDown }): Finding => {
        const severity = isDown ? 'critical' : 'warning';
        return { code: 'osdDown', node, name: node === undefined ? undefined : `osd.${id}`, severity };
      }),
    ...monitors.filter(({ isDown }) => isDown).map(({ node }): Finding => ({ code: 'monitorDown', node })),
  ];
}

function healthFindings(ceph: Ceph, daemons: readonly Finding[]): Finding[] {
  const { health, messages, isDegraded, isInactive, lacksMonitor } = ceph;
  if (health === 'ERR' || isInactive) return [{ code: 'cephHealth', severity: 'critical' }];
  const isExplained = (message: string) =>
    Object.entries(DAEMON_MESSAGES).some(
      ([code, pattern]) => pattern.test(message) && daemons.some((daemon) => daemon.code === code),
    );

  const hasOtherCause = daemons.length === 0 || !messages.every(isExplained);
  return (health === 'WARN' || isDegraded || lacksMonitor) && hasOtherCause ? [{ code: 'cephHealth' }] : [];
}

/** Ceph's default `backfillfull_ratio`. */
const BACKFILL_FULL_SHARE = 0.9;

function capacityOf(osds: Ceph['osds']): number {
  return osds.reduce((sum, { sizeGib = Number.NaN }) => sum + sizeGib, 0);
}

/**
 * Finds the nodes and OSDs whose copies would not fit elsewhere. With as many nodes as copies, those of an OSD stay on
 * its node, and those of a node are not rebuilt. The data is taken as evenly spread, which is the best case.
 */
function reserveFindings({ osds, pools, usedGib = 0, rawGib = 0 }: Ceph): Finding[] {
  const active = osds.filter(({ isOut }) => !isOut);
  const hosts = Map.groupBy(active, ({ node }) => node);
  if (!rawGib || pools.length === 0 || hosts.has(undefined) || pools.some(({ domain }) => domain !== 'host'))
    return [];
  const total = capacityOf(active);
  // CRUSH weights need not equal the disks' sizes.
  const needed = (total * usedGib) / rawGib / BACKFILL_FULL_SHARE;
  return [...hosts].flatMap(([node, own]): Finding[] => {
    const capacity = capacityOf(own);
    if (pools.every(({ size }) => size < hosts.size))
      return needed >= total - capacity ? [{ code: 'cephReserve', node }] : [];
    if (own.length < 2 || pools.some(({ size }) => size !== hosts.size)) return [];
    return own
      .filter((osd) => needed / hosts.size >= capacity - capacityOf([osd]))
      .filter(
        (osd) =>
          pools.every((pool) => !pool.class) ||
          own.some((other) => other !== osd && other.class === osd.class),
      )
      .map(({ id }) => ({ code: 'cephReserve', node, name: `osd.${id}` }));
  });
}

export function cephFindings({ inventory: { ceph } }: Cluster): Finding[] {
  if (!ceph) return [];
  const daemons = daemonFindings(ceph);
  const pools = ceph.pools.flatMap(({ name, size, minSize }): Finding[] => {
    if (size < 3) return [{ code: 'cephSize', name, severity: size === 1 ? 'critical' : 'warning' }];
    return minSize === 1 ? [{ code: 'cephMinSize', name }] : [];
  });
  return [...daemons, ...healthFindings(ceph, daemons), ...pools, ...reserveFindings(ceph)];
}

/** The reasons why the loss of a node or an OSD stops this Ceph pool. */
export function cephStopCauses(
  { inventory: { ceph } }: Cluster,
  { failure }: Row,
  poolName?: string,
): Finding[] {
  const causes = ceph ? daemonFindings(ceph) : [];
  const pool = ceph?.pools.find(({ name }) => name === poolName);
  if (pool && pool.size < 3) causes.push({ code: 'cephSize', name: pool.name });
  if (failure.kind !== 'osd') {
    const monitors = ceph?.monitors ?? [];
    if (pool?.domain === 'osd') causes.push({ code: 'cephDomain', name: pool.name });
    if (monitors.length < 3 && monitors.some(({ node }) => node === failure.node))
      causes.push({ code: 'cephMonitors', node: failure.node });
  }
  if (causes.length === 0) return [{ code: 'cephStops', node: failure.node }];
  return causes.map((cause) => ({ ...cause, severity: 'critical' }));
}
