/**
 * Lists the parts that a cluster is configured with, such as guests, replication jobs and pools, whether or not they
 * work. `removals.ts` compares these lists before and after a learner's work, and reports a missing part as a harm:
 * damage that counts against the learner when an exercise is graded.
 */
import { GROUPS, RESOURCES, RULES } from '#simulator/ha/live/files.ts';
import { readResources } from '#simulator/ha/live/resources.ts';
import { readGroups, readRules } from '#simulator/ha/rules/parse.ts';
import { entryAt } from '#simulator/pmxcfs/database.ts';
import { guestsOf } from '#simulator/pmxcfs/guests.ts';
import { readSections } from '#simulator/pmxcfs/section-config.ts';
import { parseCorosyncConfig } from '#simulator/quorum/config.ts';
import { storedJobsOf } from '#simulator/replication/jobs.ts';
import { STORAGE_CFG, storageSections } from '#simulator/storage/config.ts';
import { liveTopLevels } from '#simulator/zfs/vdev/tree.ts';
import type { World } from '../exercise/exercise.ts';
import { isQuorate } from '../exercise/facts/cluster.ts';
import { nodesOf } from '../exercise/facts/since-start.ts';

export interface Part {
  readonly name: string;
  /** The guest, node or pool that the part belongs to. Parts with the same owner can replace each other. */
  readonly owner?: string;
  /** The part's state as text. If it has one, the part may be removed unless the sample solution changes it. */
  readonly version?: string;
}

export interface PartKind {
  /** The id of the harm of removing such a part. The learner reads the text with the key `harm.<id>`. */
  readonly id: string;
  readonly list: (world: World) => readonly Part[];
  /** Ids of other harms that describe the same loss. If one of them is reported, this one is not. */
  readonly coveredBy?: readonly string[];
}

/** Matches the datasets that Proxmox VE creates and destroys by itself. */
const MANAGED_DATASET = /\/(ROOT\/|(vm|base|subvol|basevol)-\d+-)/;

const storedText = (world: World, node: string, path: string): string =>
  entryAt(world.pmxcfs.hosts[node]?.database, path)?.content ?? '';

/** The nodes whose copy of `/etc/pve` counts: quorate and standalone ones, or all if none has quorum. */
export function currentNodes(world: World): readonly string[] {
  const nodes = nodesOf(world);
  if (!nodes.some((node) => isQuorate(world, node))) return nodes;
  return nodes.filter((node) => isQuorate(world, node) || storedText(world, node, 'corosync.conf') === '');
}

/** Lists the parts that `read` finds in a file of `/etc/pve`. */
const inFile =
  (path: string, read: (text: string) => readonly Part[]): PartKind['list'] =>
  (world) =>
    currentNodes(world).flatMap((node) => read(storedText(world, node, path)));

const named = (names: readonly (string | number)[]): Part[] => names.map((name) => ({ name: String(name) }));

function corosyncOf(text: string) {
  const parsed = parseCorosyncConfig(text);
  return parsed.ok ? parsed.config : undefined;
}

/** The links for which every node has an address. */
function linksOf(text: string): Part[] {
  const nodes = corosyncOf(text)?.nodes ?? [];
  const links = Object.keys(nodes[0]?.addresses ?? {});
  return named(links.filter((link) => nodes.every(({ addresses }) => link in addresses)));
}

const cephOf = (world: World) => Object.values(world.ceph);

const activePools = (world: World) =>
  nodesOf(world).flatMap((node) =>
    Object.values(world.zfs[node]?.pools ?? {})
      .filter(({ state }) => state === 'active')
      .map((pool) => ({ node, pool })),
  );

/**
 * Lists the places for disks in each node's pools, named 0, 1, 2 and so on, because only their number matters. A disk
 * and its replacement share a place, and spares have none.
 */
function diskPlaces(world: World): Part[] {
  const nodeOfEachPlace = activePools(world).flatMap(({ node, pool }) => {
    const places = liveTopLevels(pool).flatMap(({ vdev }) =>
      vdev.type === 'leaf' || vdev.type === 'replacing' || vdev.type === 'spare' ? [vdev] : vdev.children,
    );
    return [...places, ...pool.caches].map(() => node);
  });
  return nodeOfEachPlace.map((node, index) => {
    const indexOnNode = index - nodeOfEachPlace.indexOf(node);
    return { name: String(indexOnNode), owner: node };
  });
}

export const POOL_REMOVED = 'pool-removed';

/** The parts whose removal is a harm in every exercise. */
export const CLUSTER_PARTS: readonly PartKind[] = [
  {
    id: 'guest-removed',
    list: (world) =>
      currentNodes(world).flatMap((node) => {
        const database = world.pmxcfs.hosts[node]?.database;
        return named(database ? guestsOf(database).map(({ vmid }) => vmid) : []);
      }),
    coveredBy: ['config-lost'],
  },
  {
    id: 'job-removed',
    list: (world) =>
      currentNodes(world)
        .flatMap((node) => storedJobsOf(world, node))
        .filter(({ removal }) => removal === undefined)
        .map(({ id, guest }) => ({ name: id, owner: guest })),
    coveredBy: ['unreplicated', 'fewer-replicas', 'guest-removed'],
  },
  {
    id: 'resource-removed',
    list: inFile(RESOURCES, (text) => readResources(text).map(({ sid }) => ({ name: sid, owner: sid }))),
    coveredBy: ['unprotected', 'guest-removed'],
  },
  {
    id: 'rule-removed',
    list: inFile(RULES, (text) =>
      readRules(text).flatMap(({ id, resources }) => resources.map((owner) => ({ name: id, owner }))),
    ),
    coveredBy: ['unprotected', 'resource-removed', 'guest-removed'],
  },
  { id: 'group-removed', list: inFile(GROUPS, (text) => named(readGroups(text).map(({ id }) => id))) },
  {
    id: 'storage-removed',
    list: inFile(STORAGE_CFG, (text) => named(storageSections(text).map(({ id }) => id))),
  },
  { id: 'backup-removed', list: inFile('jobs.cfg', (text) => named(readSections(text).map(({ id }) => id))) },
  {
    id: 'member-removed',
    list: inFile('corosync.conf', (text) => named(corosyncOf(text)?.nodes.map(({ name }) => name) ?? [])),
    coveredBy: ['node-removed'],
  },
  { id: 'link-removed', list: inFile('corosync.conf', linksOf), coveredBy: ['fewer-links'] },
  {
    id: 'qdevice-removed',
    list: inFile('corosync.conf', (text) => named(corosyncOf(text)?.device ? ['qdevice'] : [])),
    coveredBy: ['fewer-votes'],
  },
  {
    id: POOL_REMOVED,
    list: (world) => activePools(world).map(({ node, pool }) => ({ name: pool.name, owner: node })),
  },
  {
    id: 'osd-removed',
    list: (world) =>
      cephOf(world).flatMap(({ osds }) => osds.map(({ id, host }) => ({ name: `osd.${id}`, owner: host }))),
  },
  {
    id: 'monitor-removed',
    list: (world) => named(cephOf(world).flatMap(({ monitors }) => monitors.map(({ host }) => host))),
  },
  {
    id: 'ceph-pool-removed',
    list: (world) => named(cephOf(world).flatMap(({ pools }) => pools.map(({ name }) => name))),
  },
];

/** The parts inside pools. Drills and exam incidents do not check them, since removing one may be a valid fix there. */
export const POOL_PARTS: readonly PartKind[] = [
  { id: 'disk-removed', list: diskPlaces, coveredBy: [POOL_REMOVED, 'fewer-disks', 'single-disk'] },
  {
    id: 'dataset-removed',
    list: (world) =>
      activePools(world).flatMap(({ node, pool }) =>
        Object.entries(pool.content.datasets)
          .filter(([name]) => name.includes('/') && !MANAGED_DATASET.test(name))
          .map(([name, { properties, head, snapshots }]) => ({
            name,
            owner: node,
            version: JSON.stringify([properties, head.objects, snapshots.map(({ guid }) => guid)]),
          })),
      ),
    coveredBy: [POOL_REMOVED],
  },
];
