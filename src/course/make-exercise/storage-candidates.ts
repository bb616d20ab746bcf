/** The checks of ZFS, Ceph and storages that are tried as goals. */
import { cephClusterOf } from '#simulator/ceph/config.ts';
import { storageStatuses } from '#simulator/storage/status.ts';
import { propertyValue } from '#simulator/zfs/dataset/effective.ts';
import { importedPools, poolByName, poolNameOf } from '#simulator/zfs/pool-state.ts';
import type { World } from '../exercise/exercise.ts';
import { arcLimitBytes, availableBytes, dataVdevs, poolStateOf } from '../exercise/facts/pools.ts';
import { snapshotsOf } from '../exercise/facts/snapshots.ts';
import { type Candidate, candidate, distinct, type Survey, symptom } from './candidate.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;
const LAYOUTS = ['mirror', 'raidz1', 'raidz2', 'raidz3'];
/** Free space counts as regained if it has grown by this factor. */
const SPACE_FACTOR = 4;

const datasetsOf = (world: World, node: string): readonly string[] =>
  importedPools(world, node).flatMap(({ content }) => Object.keys(content.datasets));

function* onePool({ before, after, words }: Survey, node: string, pool: string): Generator<Candidate> {
  const args = { node, pool };
  const subject = (name: string) => `${name} ${node} ${pool}`;
  const [exists, health, shape] = [subject('exists'), subject('health'), subject('shape')];
  const vdevs = dataVdevs(after, node, pool);
  const hasPool = { 'pool-exists': args };
  yield candidate('pool-exists', args, 'both', exists);
  yield candidate('pool-healthy', args, 'true', health, exists);
  yield candidate(
    'pool-state',
    { ...args, state: poolStateOf(after, node, pool) ?? 'ONLINE' },
    'true',
    health,
    exists,
  );
  yield candidate('pools-sound', args, 'true', subject('sound'), exists);
  for (const type of LAYOUTS)
    yield candidate('pool-layout', { ...args, type, disks: vdevs[0]?.disks ?? 0 }, 'true', shape, health);
  yield candidate('pool-vdevs', { ...args, count: vdevs.length }, 'true', shape, exists);
  yield candidate('pool-redundant', args, 'both', shape, exists, health);
  const members = (after.hardware.hosts[node]?.disks ?? []).map(({ device }) => device);
  for (const disk of members.filter((device) => words.has(device) || words.has(`/dev/${device}`))) {
    yield candidate('disk-online', { ...args, disk }, 'both', subject(disk), exists);
    yield symptom(hasPool, 'disk-corrupt', { ...args, disk }, 'both', subject(disk), exists);
  }
  yield candidate('scrub-clean', args, 'true', subject('scrub'));
  yield candidate('scrub-finished', args, 'true', subject('scrub'));
  yield symptom(hasPool, 'file-damaged', args, 'both', subject('damage'), exists);
  yield symptom(hasPool, 'error-counted', args, 'both', subject('errors'), exists);
  const free = availableBytes(after, node, pool);
  if (free > SPACE_FACTOR * Math.max(GIB, availableBytes(before, node, pool))) {
    const size = `${Math.floor(free / SPACE_FACTOR / GIB)} GiB`;
    yield candidate('space-available', { ...args, size }, 'true', subject('space'), exists);
  }
}

export function* poolCandidates(survey: Survey): Generator<Candidate> {
  const { before, after, steadyNodes } = survey;
  for (const node of steadyNodes) {
    const pools = [before, after].flatMap((world) => importedPools(world, node).map(({ name }) => name));
    for (const pool of distinct(pools)) yield* onePool(survey, node, pool);
  }
}

function* propertyCandidates({ before, after, words }: Survey, node: string, dataset: string) {
  const pools = [before, after].map((world) => poolByName(world, node, poolNameOf(dataset)));
  const [, pool] = pools;
  if (!pool?.content.datasets[dataset]) return;
  const properties = pools.flatMap((one) => Object.keys(one?.content.datasets[dataset]?.properties ?? {}));
  for (const property of distinct(properties).filter((name) => words.has(name))) {
    const value = propertyValue(pool, dataset, property);
    const subject = `property ${node} ${dataset} ${property}`;
    if (value) yield candidate('dataset-property', { node, dataset, property, value }, 'true', subject);
  }
}

/**
 * Yields candidates for datasets, snapshots and the ARC limit. Only datasets and snapshots named in the scripts
 * count, because guests and replication create others all the time.
 */
export function* datasetCandidates(survey: Survey): Generator<Candidate> {
  const { before, after, steadyNodes, words } = survey;
  for (const node of steadyNodes) {
    const datasets = distinct([before, after].flatMap((world) => datasetsOf(world, node)));
    const named = datasets.filter((dataset) => words.has(dataset));
    for (const dataset of named) {
      const pool = `exists ${node} ${poolNameOf(dataset)}`;
      if (dataset.includes('/'))
        yield candidate('dataset-exists', { node, dataset }, 'both', `dataset ${node} ${dataset}`);
      else yield candidate('pool-exists', { node, pool: dataset }, 'both', pool);
      yield* propertyCandidates(survey, node, dataset);
      for (const copy of named.filter((other) => other !== dataset))
        yield candidate('copy-current', { node, dataset, copy }, 'true', `copy ${[dataset, copy].sort()}`);
    }
    for (const dataset of datasets) {
      const names = [before, after].flatMap((world) =>
        snapshotsOf(world, node, dataset).map(({ name }) => name),
      );
      for (const name of distinct(names).filter((one) => words.has(one)))
        yield candidate('snapshot-exists', { node, dataset, name }, 'both', `snapshot ${name}`);
    }
    const limits = { 'arc-limit': 'now', 'arc-limit-configured': 'next-boot' } as const;
    for (const [name, when] of Object.entries(limits)) {
      const bytes = arcLimitBytes(after, node, when);
      const size = bytes % GIB === 0 ? `${bytes / GIB} GiB` : `${Math.ceil(bytes / MIB)} MiB`;
      yield candidate(name, { node, size }, 'true', `${name} ${node}`);
    }
  }
}

export function* storageCandidates({ before, after, steadyNodes }: Survey): Generator<Candidate> {
  for (const node of steadyNodes) {
    const ids = [before, after].flatMap((world) =>
      storageStatuses(world, node).map(({ storage }) => storage.id),
    );
    for (const storage of distinct(ids))
      yield candidate('storage-active', { node, storage }, 'both', `storage ${storage}`, 'members', 'quorum');
  }
}

export function* cephCandidates({ before, after, nodes, steadyNodes }: Survey): Generator<Candidate> {
  const [was, is] = [before, after].map((world) =>
    steadyNodes.map((node) => cephClusterOf(world, node)).find(Boolean),
  );
  for (const node of steadyNodes) {
    yield candidate('ceph-healthy', { node }, 'true', 'ceph');
    yield candidate('ceph-io', { node }, 'true', 'ceph-io');
  }
  for (const { host: node, device: disk } of [...(was?.osds ?? []), ...(is?.osds ?? [])])
    if (steadyNodes.includes(node))
      yield candidate('ceph-osd-up', { node, disk }, 'both', `osd ${node} ${disk}`);
  yield candidate('ceph-monitors', { nodes }, 'true', 'monitors');
  for (const node of steadyNodes) yield candidate('ceph-monitors', { nodes: [node] }, 'both', 'monitors');
  for (const { name: pool, size, minSize } of is?.pools ?? [])
    yield candidate('ceph-pool', { pool, size, min_size: minSize }, 'true', `ceph-pool ${pool}`);
  for (const { name: pool } of was?.pools ?? [])
    yield candidate('ceph-pool', { pool }, 'false', `ceph-pool ${pool}`);
  // These come last, because Ceph also warns while it recovers after a repair.
  for (const node of steadyNodes) {
    yield candidate('ceph-healthy', { node }, 'false', 'ceph');
    yield candidate('ceph-io', { node }, 'false', 'ceph-io');
  }
}
