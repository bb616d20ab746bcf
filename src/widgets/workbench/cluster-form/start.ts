/**
 * Converts between the cluster form's choices and a Start (the description of a simulation's initial state), and
 * keeps the choices consistent.
 */
import { GUESTS, HA_GUESTS } from '#course/start/presets.ts';
import type { Start } from '#course/start/start.ts';
import type { PveRelease } from '#simulator/os/pve-releases.ts';
import {
  type CustomCluster,
  canHaveCeph,
  customClusterName,
  parseCustomClusterName,
  topologiesOf,
} from '#simulator/scenarios/custom-cluster-name.ts';
import { DEFAULT_RELEASE, migrateRelease } from '#simulator/scenarios/release-name.ts';

/** Vdevs of the pool `tank` that every node gets, on its SATA disks. */
const LAYOUTS = [
  { pool: 'mirror', vdevs: 'mirror sda sdb' },
  { pool: 'mirrors', vdevs: 'mirror sda sdb mirror sdc sdd mirror sde sdf' },
  { pool: 'raidz1', vdevs: 'raidz1 sda sdb sdc sdd sde sdf' },
  { pool: 'raidz2', vdevs: 'raidz2 sda sdb sdc sdd sde sdf' },
] as const;

/** Setup commands that add VM 100 to HA. A simulated cluster with running Ceph already has that VM. */
const CEPH_VM_UNDER_HA = ['PMX1# ha-manager add vm:100 --state started', '@ advance 1m'];

/** The fields of the form. */
export interface Choices extends CustomCluster {
  readonly pool: (typeof LAYOUTS)[number]['pool'] | 'none';
  readonly hasGuests: boolean;
  readonly release: PveRelease;
}

/** The choices shown for the `pair-qdevice` cluster, and for clusters that the form cannot describe. */
const DEFAULT_CLUSTER: CustomCluster = {
  nodes: 2,
  topology: 'qdevice',
  ceph: 'none',
};

/** Whether the cluster has a storage for guest disks: a running Ceph or a ZFS pool. */
export function canHaveGuests({ ceph }: Pick<CustomCluster, 'ceph'>, pool: Choices['pool']): boolean {
  return ceph === 'running' || pool !== 'none';
}

/** Resets choices that conflict with the others. Ceph is available only with the default release. */
export function normaliseChoices(formChoices: Choices): Choices {
  const topology = topologiesOf(formChoices.nodes).includes(formChoices.topology)
    ? formChoices.topology
    : 'cluster';
  const ceph = canHaveCeph({ ...formChoices, topology }) ? formChoices.ceph : 'none';
  const release = ceph === 'none' ? formChoices.release : DEFAULT_RELEASE;
  return {
    ...formChoices,
    topology,
    ceph,
    release,
    hasGuests: formChoices.hasGuests && canHaveGuests({ ceph }, formChoices.pool),
  };
}

export function startOf(choices: Choices): Start {
  const { nodes, topology, ceph, pool, hasGuests, release } = choices;
  const vdevs = LAYOUTS.find((layout) => layout.pool === pool)?.vdevs;
  const isOnCeph = ceph === 'running';
  const guests = nodes > 1 && topology !== 'apart' ? HA_GUESTS : GUESTS;
  return {
    cluster: customClusterName(choices),
    release,
    workload: vdevs && {
      pools: [{ name: 'tank', vdevs, storage: 'vmdata' }],
      guests: hasGuests && !isOnCeph ? guests : [],
    },
    setup: hasGuests && isOnCeph ? CEPH_VM_UNDER_HA : [],
  };
}

/** Derives the form's choices from a Start; the inverse of `startOf`. */
export function choicesOf({ cluster, release: name, workload, setup }: Start): Choices {
  const release = migrateRelease(name);
  if (cluster === 'talk-screenshot')
    return normaliseChoices({
      nodes: 3,
      topology: 'cluster',
      ceph: 'running',
      pool: 'none',
      hasGuests: true,
      release,
    });
  const customCluster = typeof cluster === 'string' ? parseCustomClusterName(cluster) : undefined;
  const pool = LAYOUTS.find(({ vdevs }) => vdevs === workload?.pools?.[0]?.vdevs)?.pool ?? 'none';
  const hasGuests = Boolean(workload?.guests?.length) || setup?.[0] === CEPH_VM_UNDER_HA[0];
  return normaliseChoices({ ...(customCluster ?? DEFAULT_CLUSTER), pool, hasGuests, release });
}
