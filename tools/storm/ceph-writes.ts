/**
 * An invariant of the randomised fault tests: Ceph may accept writes only with enough up-to-date OSDs. The check is
 * independent of the simulator's placement group states.
 */
import type { ShellWorld } from '../../src/shell/types.ts';
import { CEPH_POOL } from './cluster.ts';
import type { Breach } from './invariants.ts';

/**
 * Creates a check to call after each step. It reports a violation if clients write while fewer than `min_size` OSDs
 * are up, or while none of those can hold the previous writes.
 */
export function cephWatcher(): (world: ShellWorld) => Breach | undefined {
  let previous: readonly number[] | undefined;
  return (world) => {
    const [cluster] = Object.values(world.ceph);
    const pool = cluster?.pools.find(({ name }) => name === CEPH_POOL);
    if (cluster === undefined || pool === undefined) return undefined;
    const isWriting = Object.values(cluster.images).some(({ writer }) => writer !== undefined);
    const up = cluster.osds.filter(({ isUp }) => isUp).map(({ id }) => id);
    const isCurrent = previous?.some((id) => up.includes(id)) ?? true;
    // While nothing is written, outdated OSDs can catch up from one that has the latest data.
    if (isWriting) previous = up;
    else if (isCurrent) previous = [...new Set([...(previous ?? []), ...up])];
    if (!isWriting || (isCurrent && up.length >= pool.minSize)) return undefined;
    return {
      law: 'quorum',
      what: `Ceph accepts writes with ${isCurrent ? 'too few' : 'only outdated'} OSDs`,
    };
  };
}
