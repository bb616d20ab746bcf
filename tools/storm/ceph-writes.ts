/**
 * An invariant of the randomised fault tests: Ceph may accept writes only with enough up-to-date OSDs. The check is
 * independent of the simulator's placement group states.
 */
import type { ShellWorld } from '#shell/types.ts';
import { CEPH_POOL } from './cluster.ts';
import type { Breach } from './invariants.ts';

/**
 * Creates a check to call after each step. It reports a violation if clients write while fewer than `min_size` OSDs
 * are up, or while none of those can hold the previous writes.
 */
export function createCephWriteChecker(): (world: ShellWorld) => Breach | undefined {
  let upToDateOsds: readonly number[] | undefined;
  return (world) => {
    const [cluster] = Object.values(world.ceph);
    const pool = cluster?.pools.find(({ name }) => name === CEPH_POOL);
    if (cluster === undefined || pool === undefined) return undefined;
    const isWriting = Object.values(cluster.images).some(({ writer }) => writer !== undefined);
    const up = cluster.osds.filter(({ isUp }) => isUp).map(({ id }) => id);
    const hasUpToDateOsd = upToDateOsds?.some((id) => up.includes(id)) ?? true;
    // While nothing is written, outdated OSDs can catch up from one that has the latest data.
    if (isWriting) upToDateOsds = up;
    else if (hasUpToDateOsd) upToDateOsds = [...new Set([...(upToDateOsds ?? []), ...up])];
    if (!isWriting || (hasUpToDateOsd && up.length >= pool.minSize)) return undefined;
    return {
      law: 'quorum',
      what: `Ceph accepts writes with ${hasUpToDateOsd ? 'too few' : 'only outdated'} OSDs`,
    };
  };
}
