import type { World } from '#simulator/cluster.ts';
import { clusterGuests } from '#simulator/guests/config.ts';
import { type RunState, runStateOf } from '#simulator/guests/pausing.ts';
import { managerStatusOrEmpty } from '#simulator/ha/live/files.ts';
import { resourcesOf } from '#simulator/ha/live/resources.ts';
import type { GuestFile } from '#simulator/pmxcfs/guests.ts';
import { isForNode, storagesOf } from '#simulator/storage/config.ts';
import { isShared } from '#simulator/storage/plugins.ts';
import { storageStatus } from '#simulator/storage/status.ts';
import type { OptionDeclaration } from '../pve-cli/declaration.ts';
import { fail } from '../pve-cli/errors.ts';
import { guestRow } from './guests.ts';
import { lastReportedStatus } from './last-report.ts';
import { isReportingStatus, nodesSeenBy } from './membership.ts';
import { type NodeRow, nodeRows } from './nodes.ts';
import { poolsOf, type ResourcePool } from './pools.ts';
import type { ApiObject } from './schema.ts';
import { contentText } from './storage.ts';

/** A guest in `/cluster/resources`. Most fields are absent if its node is not reporting. */
export type GuestResourceRow = {
  readonly id: string;
  readonly type: GuestFile['type'];
  readonly vmid: number;
  readonly node: string;
  readonly status: RunState | 'unknown';
  readonly name?: string;
  readonly cpu?: number;
  readonly maxcpu?: number;
  readonly mem?: number;
  readonly memhost?: number;
  readonly maxmem?: number;
  readonly maxdisk?: number;
  readonly uptime?: number;
  readonly template?: number;
  readonly lock?: string;
  readonly tags?: string;
  readonly hastate?: string;
  readonly pool?: string;
};

/** A node in `/cluster/resources`. */
export type NodeResourceRow = NodeRow & {
  /** The node's state in the HA manager: `online`, `maintenance`, `fence` … */
  readonly hastate?: string;
};

/** A resource pool in `/cluster/resources`. */
export type PoolResourceRow = {
  /** The pool's path, e.g. `/pool/web`. */
  readonly id: string;
  readonly type: 'pool';
  readonly pool: string;
};

/** A storage of one node in `/cluster/resources`. */
export type StorageResourceRow = {
  readonly id: string;
  readonly type: 'storage';
  readonly node: string;
  readonly storage: string;
  readonly plugintype: string;
  readonly content: string;
  readonly shared: number;
  readonly status: 'available' | 'unknown';
  readonly disk?: number;
  readonly maxdisk?: number;
  readonly pool?: string;
};

export type ResourceRow = PoolResourceRow | GuestResourceRow | NodeResourceRow | StorageResourceRow;

/** The guest's state in the HA manager, or else its requested state; undefined if HA does not manage it. */
export function haStateOf(
  world: World,
  host: string,
  type: GuestFile['type'],
  vmid: string,
): string | undefined {
  const sid = `${type === 'qemu' ? 'vm' : 'ct'}:${vmid}`;
  const tracked = managerStatusOrEmpty(world, host).service_status[sid]?.state;
  return tracked ?? resourcesOf(world, host).find((resource) => resource.sid === sid)?.properties.state;
}

/** The cluster's guests as known to this host, ordered by VMID. */
function guestResources(world: World, host: string, pools: readonly ResourcePool[]): GuestResourceRow[] {
  const reporting = new Set(
    nodesSeenBy(world, host).flatMap((node) => (isReportingStatus(world, node) ? [node.name] : [])),
  );
  return clusterGuests(world, host).map((guest) => {
    const { type, vmid, node } = guest;
    const hastate = haStateOf(world, host, type, vmid);
    const pool = pools.find(({ vmids }) => vmids.includes(vmid))?.name;
    const about = { id: `${type}/${vmid}`, type, vmid: Number(vmid), node, hastate, pool };
    if (!reporting.has(node)) {
      const status = lastReportedStatus(world, host, guest);
      if (status === undefined) return { ...about, status: 'unknown' as const };
      const { name, cpus: maxcpu, maxmem, template = 0, lock, tags } = guestRow(world, guest, host);
      return { ...about, name, maxcpu, maxmem, template, lock, tags, status };
    }
    const { cpus: maxcpu, pid: _, template = 0, ...row } = guestRow(world, guest);
    return { ...row, ...about, maxcpu, template, status: runStateOf(world.guests.running[node]?.[vmid]) };
  });
}

/** One row per storage and node on which it is enabled. */
function storageResources(world: World, host: string, pools: readonly ResourcePool[]): StorageResourceRow[] {
  return nodesSeenBy(world, host).flatMap((node) =>
    storagesOf(world, host)
      .filter((storage) => !storage.isDisabled && isForNode(storage, node.name))
      .map((storage) => {
        const about = {
          id: `storage/${node.name}/${storage.id}`,
          type: 'storage' as const,
          node: node.name,
          storage: storage.id,
          plugintype: storage.type,
          content: contentText(storage),
          shared: Number(isShared(storage)),
          pool: pools.find(({ storages }) => storages.includes(storage.id))?.name,
        };
        const status = storageStatus(world, node.name, storage);
        if (!isReportingStatus(world, node) || status.state !== 'active')
          return { ...about, status: 'unknown' as const };
        return { ...about, status: 'available' as const, disk: status.usedBytes, maxdisk: status.totalBytes };
      }),
  );
}

function nodeResources(world: World, host: string): NodeResourceRow[] {
  const { node_status: known } = managerStatusOrEmpty(world, host);
  return nodeRows(world, host).map((row) => ({ ...row, hastate: known[row.node] }));
}

/** `/cluster/resources`: pools, guests, nodes and storages; all of them, or those of one type. */
export function clusterResources(world: World, host: string, type?: string): ResourceRow[] {
  const isWanted = (one: string) => type === undefined || type === one;
  const pools = poolsOf(world, host);
  return [
    ...(type === undefined
      ? pools.map(({ name }) => ({ id: `/pool/${name}`, type: 'pool' as const, pool: name }))
      : []),
    ...(isWanted('vm') ? guestResources(world, host, pools) : []),
    ...(isWanted('node') ? nodeResources(world, host) : []),
    ...(isWanted('storage') ? storageResources(world, host, pools) : []),
  ];
}

/** `/pools/{poolid}`: the pool's comment and members. */
export function poolContents(
  world: World,
  host: string,
  { poolid = '', type }: Readonly<Record<string, string>>,
): ApiObject {
  const pools = poolsOf(world, host);
  const pool = pools.find(({ name }) => name === poolid) ?? fail(`pool '${poolid}' does not exist`);
  const guests = guestResources(world, host, pools).filter((guest) =>
    pool.vmids.includes(String(guest.vmid)),
  );
  const storages = storageResources(world, host, pools).filter(({ storage }) =>
    pool.storages.includes(storage),
  );
  const members = [...guests, ...storages].filter((member) => type === undefined || member.type === type);
  return { ...(pool.comment === '' ? {} : { comment: pool.comment }), members };
}

export const poolListOptions: readonly OptionDeclaration[] = [
  { name: 'poolid', type: 'string', since: '8.1', description: 'Show only this pool, with its members.' },
  {
    name: 'type',
    type: 'string',
    since: '8.1',
    choices: ['qemu', 'lxc', 'storage'],
    requires: 'poolid',
    description: 'Show only members of this type: qemu, lxc or storage.',
  },
];

/** `/pools`: all pools, or the one in `poolid` with its members. */
export function poolRows(world: World, host: string, given: Readonly<Record<string, string>>): ApiObject[] {
  if (given.poolid !== undefined) return [{ poolid: given.poolid, ...poolContents(world, host, given) }];
  return poolsOf(world, host).map(({ name, comment }) => ({
    poolid: name,
    ...(comment === '' ? {} : { comment }),
  }));
}
