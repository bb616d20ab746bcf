/** Fixes for the cluster report's risks about ZFS pools. */
import { isBootPool } from '#course/models/expand-pool/boot-pool.ts';
import type { Inventory, Pool, Vdev } from '../../inventory.ts';
import type { RiskCode } from '../codes.ts';
import { failedDisks, isLoneDisk, replacedDisks, unreplacedDisks } from '../pools.ts';
import type { Risk } from '../risks.ts';
import {
  addCommands,
  type Condition,
  changeCluster,
  type Note,
  nameOrPlaceholder,
  onlyWhen,
  type Plan,
  type Remedy,
  sh,
} from './plan.ts';

type Disk = Vdev['disks'][number];

interface PoolRepair {
  readonly lines?: string[];
  readonly notes?: Note[];
  /** Commands to run only after the admin has checked a condition. */
  readonly later?: { readonly condition: Condition; readonly lines: string[] };
  readonly changed?: Partial<Pool>;
}

/** Builds a remedy for the affected pools. `repair` returns a pool's commands and their effect. */
function forPools(repair: (pool: Pool, name: string) => PoolRepair): Remedy {
  return (plan: Plan) => {
    const pools = plan.fixed.inventory.pools.map((pool) => {
      if (!plan.findings.some(({ node, name }) => node === pool.node && name === pool.name)) return pool;
      const { lines = [], notes = [], later, changed } = repair(pool, nameOrPlaceholder(plan, pool.name));
      plan.notes.push(...notes);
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

function newDevice(disk: string): string {
  return `/dev/disk/by-id/<NEW-DISK-FOR-${disk}>`;
}

const DATASET = /^[a-z][\w.:/-]{0,118}$/i;

/** Whether the node may boot from this vdev. A missing disk can appear as a number, so its neighbours count too. */
function mayBoot({ name: pool, isRoot = false }: Pool, vdev: Vdev): boolean {
  const disks = vdev.disks.map(({ name, replaces = name }) => replaces);
  return vdev.class === 'data' && isBootPool({ pool, disks, vdevs: [], mayBoot: isRoot }, [...disks.keys()]);
}

/** The risks at which a disk is replaced or added, although their fix has no command for it. */
const ADVISES_DISKS: readonly RiskCode[] = [
  'diskErrors',
  'damagedData',
  'unhealthyPool',
  'fullPool',
  'resilvering',
];

/** Returns a note for each boot pool that the advice would give another disk, including one that lacks room. */
export function bootPoolNotes(
  { pools, storages }: Inventory,
  { code, findings }: Risk,
  notes: readonly Note[],
): Note[] {
  const poolOf = (name?: string) => storages.find(({ id, kind }) => id === name && kind === 'zfs')?.pool;
  const isNamed = (pool: Pool, name?: string) =>
    name === pool.name ||
    poolOf(name) === pool.name ||
    (pool.isRoot && (name === 'rootfs' || name === 'local'));
  const isConcerned = (pool: Pool) =>
    notes.some(({ values }) => values?.node === pool.node && values.pool === pool.name) ||
    (ADVISES_DISKS.includes(code) &&
      findings.some(({ node, name }) => node === pool.node && isNamed(pool, name)));
  return pools
    .filter((pool) => pool.vdevs.some((vdev) => mayBoot(pool, vdev)) && isConcerned(pool))
    .map(({ name }) => ({ code: 'bootPool', name }));
}

/** Collects the commands for each vdev. Boot disks get a note instead, because `zpool` alone leaves them unbootable. */
function exceptBootDisks(
  pool: Pool,
  code: Note['code'],
  linesOf: (vdev: Vdev) => string[],
): { lines: string[]; notes: Note[] } {
  const isWithheld = pool.vdevs.some((vdev) => mayBoot(pool, vdev) && linesOf(vdev).length > 0);
  return {
    lines: pool.vdevs.filter((vdev) => !mayBoot(pool, vdev)).flatMap(linesOf),
    notes: isWithheld ? [{ code, name: pool.name }] : [],
  };
}

/** The pool after `mend` has changed each disk. It is ONLINE again only if no other trouble remains. */
function mended(pool: Pool, mend: (disk: Disk) => Partial<Disk>): Pool {
  const vdevs = pool.vdevs.map((vdev) => ({
    ...vdev,
    disks: vdev.disks.map((disk) => ({ ...disk, ...mend(disk) })),
  }));
  const isDegraded = vdevs.some(({ disks }) => disks.some(({ isFailed, replaces }) => isFailed || replaces));
  return { ...pool, vdevs, state: isDegraded ? pool.state && 'DEGRADED' : undefined };
}

/** Leaves out the disks that a resilver is still filling. */
function withoutFailure({ isResilvering }: Disk): Partial<Disk> {
  return isResilvering ? {} : { isFailed: undefined };
}

function toMirror(vdev: Vdev): Vdev {
  const added = vdev.disks.map(({ name, sizeBytes }) => ({
    name: `new-${name}-mirror`.slice(0, 120),
    sizeBytes,
  }));
  return { ...vdev, type: 'mirror', disks: [...vdev.disks, ...added] };
}

export const attachMirrors = withLayout((pool, name) => {
  const { lines, notes } = exceptBootDisks(pool, 'bootMirror', (vdev) =>
    (isLoneDisk(vdev) ? vdev.disks : []).map(
      (disk) => sh`zpool attach ${name} ${disk.name} ${newDevice(disk.name)}`,
    ),
  );
  const vdevs = pool.vdevs.map((vdev) => (isLoneDisk(vdev) ? toMirror(vdev) : vdev));
  return { notes, later: { condition: 'newDisk', lines }, changed: { vdevs } };
});

/** The command for a disk depends on its vdev, so a pool whose layout is unknown has to be looked at first. */
function withLayout(repair: (pool: Pool, name: string) => PoolRepair): Remedy {
  return forPools((pool, name) =>
    pool.assumed === 'mirror' ? { lines: [sh`zpool status -v ${name}`] } : repair(pool, name),
  );
}

export const replaceDisks = withLayout((pool, name) => {
  const { lines, notes } = exceptBootDisks(pool, 'bootDisk', (vdev) =>
    unreplacedDisks({ vdevs: [vdev] }).flatMap((disk) => {
      const device = newDevice(disk);
      if (vdev.class !== 'cache' && vdev.class !== 'spare')
        return [sh`zpool replace ${name} ${disk} ${device}`];
      return [sh`zpool remove ${name} ${disk}`, sh`zpool add ${name} ${{ syntax: vdev.class }} ${device}`];
    }),
  );
  return { notes, later: { condition: 'newDisk', lines }, changed: mended(pool, withoutFailure) };
});

/** Detaches the failed disks, which makes the hot spares that replaced them permanent. */
export const keepSpares = withLayout((pool, name) => ({
  ...exceptBootDisks(pool, 'bootDisk', (vdev) =>
    replacedDisks({ ...pool, vdevs: [vdev] }).map((disk) => sh`zpool detach ${name} ${disk}`),
  ),
  changed: mended(pool, () => ({ replaces: undefined })),
}));

const clearPool = forPools((pool, name) => ({
  lines: [sh`zpool status -v ${name}`],
  later: { condition: 'reconnected', lines: [sh`zpool clear ${name}`] },
  changed: { ...mended(pool, withoutFailure), hasErrors: undefined },
}));

/** A resumed pool's storages become active again by themselves. */
export function resumePool(plan: Plan): void {
  clearPool(plan);
  const storages = plan.fixed.inventory.storages.map((storage) => {
    if (storage.kind !== 'zfs' || !storage.inactiveOn) return storage;
    const pool = storage.pool ?? storage.id;
    const stillInactive = storage.inactiveOn.filter(
      (host) => !plan.findings.some(({ node, name }) => node === host && name === pool),
    );
    return { ...storage, inactiveOn: stillInactive.length > 0 ? stillInactive : undefined };
  });
  changeCluster(plan, { storages });
}

export const awaitResilver = forPools((pool, name) => ({
  lines: [sh`zpool wait -t resilver ${name}`],
  changed: {
    ...mended(pool, ({ isResilvering }) =>
      isResilvering ? { isFailed: undefined, isResilvering: undefined } : {},
    ),
    isResilvering: undefined,
  },
}));

/**
 * Clears a pool's errors and scrubs it. Only shows the status if a disk has failed or a resilver is running:
 * `zpool clear` would return a faulted disk to service, and a scrub cannot run during a resilver.
 */
export const scrubPool = forPools((pool, name) => {
  const lines = [sh`zpool status -v ${name}`];
  const mayHideFailure = (pool.assumed || pool.isCut) && pool.state;
  if (pool.isResilvering || failedDisks(pool).length > 0 || mayHideFailure) return { lines };
  return {
    lines,
    later: { condition: 'diskChecked', lines: [sh`zpool clear ${name}`, sh`zpool scrub ${name}`] },
    changed: { hasErrors: undefined },
  };
});

export function enableSync(plan: Plan): void {
  const { nodes, unsyncedDatasets = [] } = plan.fixed.inventory;
  for (const { name, node = nodes.length === 1 ? nodes[0]?.name : '<NODE>' } of unsyncedDatasets)
    addCommands(plan, node, sh`zfs set sync=standard ${DATASET.test(name) ? name : '<DATASET>'}`);
  changeCluster(plan, { unsyncedDatasets: undefined });
}

export const showPool = forPools((_, name) => ({ lines: [sh`zpool status -v ${name}`] }));

export const showSpace = forPools((_, name) => ({ lines: [sh`zfs list -r -o space,reservation ${name}`] }));
