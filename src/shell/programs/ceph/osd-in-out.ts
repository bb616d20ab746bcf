/** `ceph osd out` and `ceph osd in`. */
import { markInManually, markOutManually } from '#simulator/ceph/osd-changes.ts';
import type { CephCluster } from '#simulator/ceph/types.ts';
import type { Process } from '../../types.ts';
import { parseOsdIds } from './osd-ids.ts';

const EINVAL = 22;

/** Marks one OSD in or out and returns the monitors' message. */
function markOsd({ ctx }: Process, cluster: CephCluster, where: 'in' | 'out', id: number): string {
  const osd = cluster.osds.find((other) => other.id === id);
  if (osd === undefined) return `osd.${id} does not exist. `;
  if (osd.isIn === (where === 'in')) return `osd.${id} is already ${where}. `;
  (where === 'in' ? markInManually : markOutManually)(ctx, cluster, osd);
  return `marked ${where} osd.${id}. `;
}

/** Marks OSDs in or out, given as `0` or `osd.0`. Returns the exit code. */
export function markOsds(
  process: Process,
  cluster: CephCluster,
  where: 'in' | 'out',
  words: readonly string[],
): number {
  const ids = parseOsdIds(cluster, words);
  if (typeof ids === 'string') {
    process.err(`Error EINVAL: Expected option value to be integer, got '${ids}'invalid osd id-1\n`);
    return EINVAL;
  }
  process.err(`${ids.map((id) => markOsd(process, cluster, where, id)).join('')}\n`);
  return 0;
}
