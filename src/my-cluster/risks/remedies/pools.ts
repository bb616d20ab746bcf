/** Fixes for the cluster report's risks about ZFS pools. */
import type { Pool, Vdev } from '../../inventory.ts';
import { failedDisks, isLoneDisk, replacedDisks } from '../pools.ts';
import {
  addCommands,
  type Condition,
  changeCluster,
  nameOrPlaceholder,
  onlyWhen,
  type Plan,
  type Remedy,
  sh,
} from './plan.ts';

interface PoolRepair {
  readonly lines: string[];
  /** Commands to run only after the admin has checked a condition. */
  readonly later?: { readonly condition: Condition; readonly lines: string[] };
  readonly changed?: Partial<Pool>;
}

/** Builds a remedy for the affected pools. `repair` returns a pool's commands and their effect. */
function forPools(repair: (pool: Pool, name: string) => PoolRepair): Remedy {
  return (plan: Plan) => {
    const pools = plan.fixed.inventory.pools.map((pool) => {
      if (!plan.findings.some(({ node, name }) => node === pool.node && name === pool.name)) return pool;
      const { lines, later, changed } = repair(pool, nameOrPlaceholder(plan, pool.name));
      // Other nodes may have a pool and disks with the same names.
      const node = pool.isNodeAssumed ? `<NODE-OF-${pool.name}>` : pool.node;
      // The disks of an assumed layout have invented names.
      if (pool.assumed !== 'copy') {
        addCommands(plan, node, ...lines);
        if (later) onlyWhen(plan, later.condition, () => addCommands(plan, node, ...later.lines));
      }
      return { ...pool, ...changed };
    });
    changeCluster(plan, { pools });
  };
}

function newDevice({ isRoot }: Pool, disk: string): string {
  return `/dev/disk/by-id/<NEW-${isRoot ? 'PARTITION' : 'DISK'}-FOR-${disk}>`;
}

function healthyPoolState({ vdevs }: Pool): Partial<Pool> {
  const healthy = vdevs.map((vdev) => ({
    ...vdev,
    disks: vdev.disks.map((disk) => ({ ...disk, isFailed: undefined, replaces: undefined })),
  }));
  return { vdevs: healthy, state: undefined, isResilvering: undefined };
}

function toMirror(vdev: Vdev): Vdev {
  const added = vdev.disks.map(({ name, sizeBytes }) => ({
    name: `new-${name}-mirror`.slice(0, 120),
    sizeBytes,
  }));
  return { ...vdev, type: 'mirror', disks: [...vdev.disks, ...added] };
}

export const attachMirrors = forPools((pool, name) => ({
  lines: pool.vdevs
    .filter(isLoneDisk)
    .flatMap(({ disks }) =>
      disks.map((disk) => sh`zpool attach ${name} ${disk.name} ${newDevice(pool, disk.name)}`),
    ),
  changed: { vdevs: pool.vdevs.map((vdev) => (isLoneDisk(vdev) ? toMirror(vdev) : vdev)) },
}));

export const replaceDisks = forPools((pool, name) => ({
  lines: pool.vdevs.flatMap((vdev) =>
    failedDisks({ ...pool, vdevs: [vdev] }).flatMap((disk) => {
      const device = newDevice(pool, disk);
      if (vdev.class !== 'cache' && vdev.class !== 'spare')
        return [sh`zpool replace ${name} ${disk} ${device}`];
      return [sh`zpool remove ${name} ${disk}`, sh`zpool add ${name} ${{ syntax: vdev.class }} ${device}`];
    }),
  ),
  changed: healthyPoolState(pool),
}));

/** Detaches the failed disks, which makes the hot spares that replaced them permanent. */
export const keepSpares = forPools((pool, name) => ({
  lines: replacedDisks(pool).map((disk) => sh`zpool detach ${name} ${disk}`),
  changed: healthyPoolState(pool),
}));

export const resumePool = forPools((pool, name) => ({
  lines: [sh`zpool status -v ${name}`],
  later: { condition: 'reconnected', lines: [sh`zpool clear ${name}`] },
  changed: healthyPoolState(pool),
}));

export const awaitResilver = forPools((pool, name) => ({
  lines: [sh`zpool wait -t resilver ${name}`],
  changed: failedDisks(pool).length > 0 ? { isResilvering: undefined } : healthyPoolState(pool),
}));

/**
 * Clears a pool's errors and scrubs it. Only shows the status if a disk has failed or a resilver is running:
 * `zpool clear` would return a faulted disk to service, and a scrub cannot run during a resilver.
 */
export const scrubPool = forPools((pool, name) => {
  const lines = [sh`zpool status -v ${name}`];
  if (pool.isResilvering || failedDisks(pool).length > 0) return { lines };
  return {
    lines,
    later: { condition: 'diskChecked', lines: [sh`zpool clear ${name}`, sh`zpool scrub ${name}`] },
    changed: { hasErrors: undefined },
  };
});

export const showPool = forPools((_, name) => ({ lines: [sh`zpool status -v ${name}`] }));

export const showSpace = forPools((_, name) => ({ lines: [sh`zfs list -r -o space ${name}`] }));
