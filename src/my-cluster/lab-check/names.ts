/**
 * Finds the names that the learner used in their dual-node cluster. Parts that do not exist yet get the course's
 * names.
 */
import type { Values } from '#course/exercise/exercise.ts';
import type { Guest, Inventory } from '../inventory.ts';

export interface Names {
  readonly first: string;
  readonly second: string;
  readonly qdevice: string;
  readonly pool: string;
  readonly storage: string;
  readonly type: Guest['type'];
  readonly vmid: number;
  /** The guest's node, and the one that it is or should be replicated to. */
  readonly home: string;
  readonly target: string;
  readonly job?: string | undefined;
}

export const COURSE_NAMES: Names = {
  first: 'PMX1',
  second: 'PMX2',
  qdevice: 'zeuge',
  pool: 'tank',
  storage: 'vmdata',
  type: 'vm',
  vmid: 100,
  home: 'PMX1',
  target: 'PMX2',
};

const ROOT_POOL = 'rpool';

/** Converts the names to the values of the exercise's placeholders. */
export function valuesOf({ type, job, ...names }: Names): Values {
  return { ...names, guest: `${type}:${names.vmid}`, job: job ?? `${names.vmid}-0` };
}

/** Returns the best item by `tests`, in descending priority. The first wins a tie. */
function best<Item>(items: readonly Item[], tests: (item: Item) => readonly unknown[]): Item | undefined {
  const score = (item: Item) => tests(item).reduce<number>((sum, passed) => 2 * sum + (passed ? 1 : 0), 0);
  return items.toSorted((one, other) => score(other) - score(one))[0];
}

function unused(name: string, taken: readonly string[]): string {
  return taken.includes(name) ? unused(`${name}2`, taken) : name;
}

/** Finds the names. Among several guests, pools or storages, it picks the most completely configured. */
export function namesIn({ nodes, guests, pools, storages, qdeviceAddress }: Inventory): Names {
  const zfsStorageOf = (guest: Guest | undefined) =>
    storages.find(({ id, kind }) => kind === 'zfs' && id === guest?.storages[0]);
  const guest = best(guests, (each) => [
    each.replicas.length > 0,
    zfsStorageOf(each),
    each.replicas.some(({ state }) => state === 'ok'),
    each.isHa,
    !each.isStopped,
  ]);
  // Ignore a root pool on a single disk: it is not the mirror that the exercise asks for. It is still chosen below if
  // the guest is on it.
  const ownPools = pools.filter(
    ({ assumed, isRoot, vdevs }) => !assumed && !(isRoot && vdevs.some(({ type }) => type === 'disk')),
  );
  const dataPool = best(ownPools, ({ name, isRoot }) => [
    !isRoot,
    storages.some(({ pool }) => pool === name),
    ownPools.filter((other) => other.name === name).length > 1,
  ]);
  const zfsStorages = storages.filter(({ kind }) => kind === 'zfs');
  const pool =
    zfsStorageOf(guest)?.pool ??
    dataPool?.name ??
    zfsStorages.find((each) => each.pool !== ROOT_POOL)?.pool ??
    COURSE_NAMES.pool;
  const storage =
    zfsStorageOf(guest) ??
    best(
      zfsStorages.filter((each) => each.pool === pool),
      (each) => [!each.isDisabled, each.nodes?.length !== 1],
    );

  // Prefer an online node as `first`, because only an online node shows the votes.
  const [first = COURSE_NAMES.first, other] = nodes
    .toSorted((one, next) => Number(one.isOffline ?? false) - Number(next.isOffline ?? false))
    .map(({ name }) => name);
  const second = other ?? (first === COURSE_NAMES.second ? COURSE_NAMES.first : COURSE_NAMES.second);
  const home = guest?.node ?? first;
  const replica = guest?.replicas[0];
  const storageIds = storages.map(({ id }) => id);
  return {
    first,
    second,
    qdevice: qdeviceAddress ?? COURSE_NAMES.qdevice,
    pool,
    storage: storage?.id ?? unused(COURSE_NAMES.storage, storageIds),
    type: guest?.type ?? COURSE_NAMES.type,
    vmid: guest?.id ?? COURSE_NAMES.vmid,
    home,
    target: replica?.node ?? (home === first ? second : first),
    job: replica?.job,
  };
}
