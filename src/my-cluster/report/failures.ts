/**
 * Lists the single failures that the report simulates. The page imports this module, so it must not import simulator
 * code.
 */

import type { Cluster } from '../assumptions.ts';
import type { Inventory, Storage } from '../inventory.ts';
import { physicalName, uniqueName } from '../resolve/names.ts';
import { type Cable, cablesOf, labelOf, switchesOf } from '../simulated-copy/cabling.ts';
import type { Failure } from './types.ts';

export function qdeviceName({ nodes }: Inventory): string {
  return uniqueName('qnetd', new Set(nodes.map(({ name }) => name)));
}

function hostFailures({ inventory, assumptions }: Cluster): Failure[] {
  const { nodes, guests, isQdeviceSilent } = inventory;
  const isOnlyStorage = nodes.length === 1 && guests.length === 0;
  const qdevice: Failure = { id: 'qdevice', kind: 'qdevice', node: qdeviceName(inventory) };
  return [
    ...(isOnlyStorage ? [] : nodes).map(
      ({ name }): Failure => ({ id: `node:${name}`, kind: 'node', node: name }),
    ),
    ...(assumptions.hasQdevice && !isQdeviceSilent ? [qdevice] : []),
  ];
}

const cableId = ({ node, name }: Cable) => `cable:${node}:${name}`;

/** The cables that stop working in a failure. A bond is assumed to use two switches, unless there is only one. */
export function cablesDown(cables: readonly Cable[], { id, kind }: Pick<Failure, 'id' | 'kind'>): Cable[] {
  if (kind === 'sharedSwitch') return cables.filter(({ isMesh }) => !isMesh);
  if (kind === 'cable') return cables.filter((cable) => !cable.isBonded && cableId(cable) === id);
  const failed =
    kind === 'switch' ? switchesOf(cables).find(({ name }) => `switch:${name}` === id) : undefined;
  return failed?.cables.filter(({ isBonded }) => !isBonded) ?? [];
}

function carriedBy(cables: readonly Cable[]) {
  return {
    network: labelOf(cables),
    links: [...new Set(cables.flatMap(({ links }) => links))].sort(),
    isBonded: cables.every(({ isBonded }) => isBonded),
    isAssumed: cables.some(({ isAssumed }) => isAssumed),
  };
}

function networkFailures(cluster: Cluster): Failure[] {
  if (cluster.inventory.nodes.length === 1) return [];
  const all = cablesOf(cluster).filter(({ isMesh }) => !isMesh);
  const switches = switchesOf(all);
  const cables = [...new Set(switches.flatMap((each) => each.cables))].map(
    (cable): Failure => ({
      id: cableId(cable),
      kind: 'cable',
      node: cable.node,
      port: cable.isAssumed ? undefined : cable.name,
      ...carriedBy([cable]),
    }),
  );
  if (cluster.assumptions.hasSharedSwitch && (switches.length > 1 || all.some(({ isBonded }) => isBonded)))
    return [{ id: 'sharedSwitch', kind: 'sharedSwitch', ...carriedBy(all), isBonded: false }, ...cables];
  return [
    ...switches.map(
      (each): Failure => ({ id: `switch:${each.name}`, kind: 'switch', ...carriedBy(each.cables) }),
    ),
    ...cables,
  ];
}

/**
 * Returns a node's disk failures, one per group of equivalent disks. Disks are equivalent if their partitions are in
 * the same vdevs.
 */
function diskFailures({ pools }: Inventory, node: string): Failure[] {
  const members = pools
    .filter((pool) => pool.node === node)
    .flatMap((pool) =>
      pool.vdevs.flatMap(({ disks }, at) =>
        disks
          .filter(({ isFailed }) => !isFailed)
          .map(({ name }) => ({ pool, vdev: `${pool.name}/${at}`, disk: physicalName(name) })),
      ),
    );
  const disks = [...Map.groupBy(members, ({ disk }) => disk)];
  return [...Map.groupBy(disks, ([, parts]) => parts.map(({ vdev }) => vdev).join('+'))].map(
    ([vdevs, alike]) => {
      const own = [...new Set(alike.flatMap(([, parts]) => parts.map(({ pool }) => pool)))];
      return {
        id: `disk:${node}:${vdevs}`,
        kind: 'disk',
        node,
        disks: alike.map(([name]) => name),
        pools: own.map(({ name }) => name),
        isAssumed: own.some(({ assumed, isNodeAssumed }) => assumed !== undefined || isNodeAssumed),
      };
    },
  );
}

function osdFailures({ ceph, storages }: Inventory, node: string): Failure[] {
  const ids = storages.filter(({ kind }) => kind === 'ceph').map(({ id }) => id);
  if (ids.length === 0) return [];
  const failure = { id: `osd:${node}`, kind: 'osd', node, storages: ids } as const;
  if (!ceph?.osds.some((osd) => osd.node !== undefined)) return [{ ...failure, isAssumed: true }];
  const own = ceph.osds.filter((osd) => osd.node === node && !osd.isDown && !osd.isOut);
  const classes = Map.groupBy(own, (osd) => osd.class ?? '');
  return [...classes].map(([name, osds]) => ({
    ...failure,
    id: classes.size > 1 ? `${failure.id}:${name}` : failure.id,
    disks: osds.map(({ id }) => `osd.${id}`),
  }));
}

/** The storages of one kind that running guests need, on one node or anywhere. */
function usedStorages({ guests, storages }: Inventory, kind: Storage['kind'], node?: string): Storage[] {
  const used = new Set(
    guests
      .filter((guest) => !guest.isStopped && (node === undefined || guest.node === node))
      .flatMap((guest) => [...guest.storages, ...(guest.fileStorages ?? [])]),
  );
  return storages.filter((storage) => storage.kind === kind && used.has(storage.id));
}

/** The storage systems outside the cluster that running guests need. No output shows whether they are redundant. */
export function storageSystems(inventory: Inventory): Storage[] {
  return usedStorages(inventory, 'external').filter(({ serverNode }) => serverNode === undefined);
}

function serverFailures({ inventory, assumptions }: Cluster): Failure[] {
  const redundant = assumptions.hasRedundantStorage ? storageSystems(inventory) : [];
  const fallible = usedStorages(inventory, 'external').filter((storage) => !redundant.includes(storage));
  const servers = Map.groupBy(fallible, ({ id, server }) => server ?? `/${id}`);
  return [...servers.values()].map((storages) => ({
    id: `storage:${storages[0]?.id}`,
    kind: 'storage',
    storages: storages.map(({ id }) => id),
  }));
}

function localFailures(inventory: Inventory, node: string): Failure[] {
  // The directory `local` is on the system disk, whose failure has a row of its own if that is a ZFS pool.
  const hasRootPool = inventory.pools.some((pool) => pool.node === node && pool.isRoot);
  const storages = usedStorages(inventory, 'local', node)
    .map(({ id }) => id)
    .filter((id) => id !== 'local' || !hasRootPool);
  return storages.length === 0 ? [] : [{ id: `local:${node}`, kind: 'storage', node, storages }];
}

export function failuresOf(cluster: Cluster): Failure[] {
  const { inventory } = cluster;
  const names = inventory.nodes.map(({ name }) => name);
  const offline = new Set<string | undefined>(
    inventory.nodes.filter(({ isOffline }) => isOffline).map(({ name }) => name),
  );
  return [
    ...hostFailures(cluster),
    ...networkFailures(cluster),
    ...serverFailures(cluster),
    ...names.flatMap((name) => diskFailures(inventory, name)),
    ...names.flatMap((name) => osdFailures(inventory, name)),
    ...names.flatMap((name) => localFailures(inventory, name)),
  ].filter(({ node }) => !offline.has(node));
}
