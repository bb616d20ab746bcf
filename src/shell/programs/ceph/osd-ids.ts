/** Parses the OSD arguments of a `ceph` command: `0`, `osd.0` or `all`. */
import type { CephCluster } from '#simulator/ceph/types.ts';

const ALL = ['all', 'any', '*'];

/** Returns the OSD IDs, or the first invalid argument. */
export function parseOsdIds(cluster: CephCluster, words: readonly string[]): readonly number[] | string {
  if (ALL.includes(words[0] ?? '')) return cluster.osds.map(({ id }) => id);
  const numbers = words.map((name) => name.replace(/^osd\./, ''));
  return numbers.find((number) => !/^\d+$/.test(number)) ?? numbers.map(Number);
}
