/** The simulated GET endpoints of the API, shared by the CLI tools and the web interface. */
import type { World } from '#simulator/cluster.ts';
import { findGuest, guestConfig, guestDigest } from '#simulator/guests/config.ts';
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import type { GuestFile } from '#simulator/pmxcfs/guests.ts';
import { readNodeConfig } from '#simulator/pmxcfs/node-config.ts';
import { typedProperties } from '#simulator/pmxcfs/section-config.ts';
import { guestOption } from '#simulator/settings/guest-options.ts';
import { readProperties } from '#simulator/settings/property-string.ts';
import { realmRows } from '../access/realms.ts';
import { groupOf, groupRows, permissionRows, roleOf, roleRows, userOf, userRows } from '../access/rows.ts';
import * as access from '../access/schemas.ts';
import { enumValidator, type OptionDeclaration } from '../pve-cli/declaration.ts';
import { fail, failParameter } from '../pve-cli/errors.ts';
import { VOLUME_FILTERS } from '../pve-cli/volume-filters.ts';
import { CERTIFICATE_PROPERTIES, certificateRows } from './certificates.ts';
import {
  backupJobRows,
  clusterLogRows,
  clusterOptions,
  configuredNodeRows,
  totemOf,
} from './cluster-settings.ts';
import { clusterStatus } from './cluster-status.ts';
import { diskRows } from './disks.ts';
import { snapshotRows } from './guest-snapshots.ts';
import { currentStatus } from './guest-status.ts';
import { guestsOfNode, nextFreeVmid } from './guests.ts';
import { haResourceRows, haStatusRows } from './ha.ts';
import { haGroupRows, haRuleRows } from './ha-rules.ts';
import {
  dnsOf,
  hostsFile,
  networkRows,
  serviceRows,
  serviceState,
  subscriptionOf,
  timeOf,
} from './node-settings.ts';
import { nodeStatus } from './node-status.ts';
import { nodeRows } from './nodes.ts';
import { replicationJob, replicationJobRows, replicationStatusRows } from './replication.ts';
import { clusterResources, poolContents, poolListOptions, poolRows } from './resources.ts';
import type { ApiValue, ResponseSchema } from './schema.ts';
import * as schemas from './schemas.ts';
import {
  storageConfig,
  storageContentRows,
  storageRows,
  storageStatus,
  storageStatusRows,
} from './storage.ts';
import { filteredTasks, taskOptions } from './task-filter.ts';
import { clusterTasks, taskLog, taskStatus } from './tasks.ts';
import { versionInfo } from './version.ts';
import { zfsPoolRows } from './zfs-pools.ts';

/** Path parameters and options, by name. */
export type ApiParameters = Readonly<Record<string, string>>;

export interface Endpoint {
  readonly returns: ResponseSchema;
  readonly options?: readonly OptionDeclaration[];
  /**
   * Computes the response. Below `/nodes/{node}`, `host` is that node.
   * @throws PveError
   */
  readonly get: (world: World, host: string, parameters: ApiParameters) => ApiValue;
}

const INTERFACE_TYPES = [
  'bridge',
  'bond',
  'eth',
  'alias',
  'vlan',
  'fabric',
  'OVSBridge',
  'OVSBond',
  'OVSPort',
  'OVSIntPort',
  'vnet',
  'any_bridge',
  'any_local_bridge',
  'include_sdn',
];
const RESOURCE_TYPES = ['vm', 'storage', 'node', 'sdn'];

function settingValue(type: GuestFile['type'], key: string, text: string): string | number | string[][] {
  if (key === 'lxc') return [...text.matchAll(/^(.*?): (.*)$/gm)].map((match) => match.slice(1));
  const kind = guestOption(key, type)?.type;
  return (kind === 'boolean' || kind === 'integer') && /^\d+$/.test(text) ? Number(text) : text;
}

function configOf(type: GuestFile['type']): Endpoint['get'] {
  return (world, host, { vmid = '' }) => {
    const directory = type === 'qemu' ? 'qemu-server' : 'lxc';
    const config = guestConfig(world, host, type, vmid);
    if (!config) fail(`Configuration file 'nodes/${host}/${directory}/${vmid}.conf' does not exist`);
    const settings = Object.entries(config).map(([key, text]) => [key, settingValue(type, key, text)]);
    return { ...Object.fromEntries(settings), digest: guestDigest(world, host, type, vmid) };
  };
}

function statusOf(type: GuestFile['type']): Endpoint['get'] {
  return (world, host, parameters) => {
    configOf(type)(world, host, parameters);
    return currentStatus(world, host, type, parameters.vmid ?? '');
  };
}

function nextId(world: World, host: string, { vmid }: ApiParameters): number {
  if (vmid === undefined) {
    const { lower = '100', upper = '1000000' } = readProperties(
      datacenterConfig(world, host)['next-id'] ?? '',
    );
    const next = nextFreeVmid(world, host);
    return next >= Number(upper) ? fail(`unable to get any free VMID in range [${lower}, ${upper}]`) : next;
  }
  if (findGuest(world, host, vmid) === undefined) return Number(vmid);
  return failParameter('vmid', `VM ${vmid} already exists`);
}

/** Endpoints by path pattern. */
export const endpoints: Readonly<Record<string, Endpoint>> = {
  '/version': { returns: schemas.version, get: versionInfo },
  '/cluster/status': { returns: schemas.clusterStatus, get: clusterStatus },
  '/cluster/resources': {
    returns: schemas.resources,
    options: [
      {
        name: 'type',
        type: 'string',
        valueText: `<${RESOURCE_TYPES.join(' | ')}>`,
        refuse: enumValidator(RESOURCE_TYPES),
        candidates: () => RESOURCE_TYPES,
        description: 'List only resources of this type.',
      },
    ],
    get: (world, host, { type }) => clusterResources(world, host, type),
  },
  '/cluster/tasks': { returns: schemas.clusterTasks, get: clusterTasks },
  '/cluster/nextid': {
    returns: { kind: 'value' },
    options: [
      {
        name: 'vmid',
        type: 'integer',
        minimum: 100,
        maximum: 999_999_999,
        description: 'Check whether this VMID is free, instead of returning the next free one.',
      },
    ],
    get: nextId,
  },
  '/cluster/backup': {
    returns: schemas.anyRows('id'),
    get: (world, host) => backupJobRows(world, host).map(typedProperties),
  },
  '/cluster/config/nodes': { returns: schemas.configuredNodes, get: configuredNodeRows },
  '/cluster/config/totem': { returns: schemas.anyObject, get: totemOf },
  '/cluster/log': {
    returns: schemas.anyRows(),
    options: [
      { name: 'max', type: 'integer', minimum: 1, description: 'Maximum number of log entries to list.' },
    ],
    get: (world, host, { max }) => clusterLogRows(world, host, Number(max ?? Number.POSITIVE_INFINITY)),
  },
  '/cluster/options': { returns: schemas.anyObject, get: clusterOptions },
  '/cluster/ha/resources': {
    returns: schemas.haResources,
    get: (world, host) => haResourceRows(world, host).map(typedProperties),
  },
  '/cluster/ha/status/current': { returns: schemas.haStatus, get: haStatusRows },
  '/cluster/ha/rules': {
    returns: schemas.haRules,
    get: (world, host) => haRuleRows(world, host).map(typedProperties),
  },
  '/cluster/ha/groups': {
    returns: schemas.haGroups,
    get: (world, host) => haGroupRows(world, host).map(typedProperties),
  },
  '/cluster/replication': { returns: schemas.anyRows('id'), get: replicationJobRows },
  '/cluster/replication/{id}': {
    returns: schemas.anyObject,
    get: (world, host, { id = '' }) => replicationJob(world, host, id),
  },
  '/nodes': { returns: schemas.nodes, get: nodeRows },
  '/nodes/{node}/version': { returns: schemas.version, get: versionInfo },
  '/nodes/{node}/qemu': { returns: schemas.vms, get: (world, host) => guestsOfNode(world, host, 'qemu') },
  '/nodes/{node}/qemu/{vmid}/config': { returns: schemas.anyObject, get: configOf('qemu') },
  '/nodes/{node}/qemu/{vmid}/snapshot': {
    returns: schemas.anyRows('name'),
    get: (world, host, { vmid = '' }) => snapshotRows(world, host, 'qemu', vmid),
  },
  '/nodes/{node}/qemu/{vmid}/status/current': { returns: schemas.vmStatus, get: statusOf('qemu') },
  '/nodes/{node}/lxc': {
    returns: schemas.containers,
    get: (world, host) => guestsOfNode(world, host, 'lxc'),
  },
  '/nodes/{node}/lxc/{vmid}/config': { returns: schemas.anyObject, get: configOf('lxc') },
  '/nodes/{node}/lxc/{vmid}/snapshot': {
    returns: schemas.anyRows('name'),
    get: (world, host, { vmid = '' }) => snapshotRows(world, host, 'lxc', vmid),
  },
  '/nodes/{node}/lxc/{vmid}/status/current': { returns: schemas.containerStatus, get: statusOf('lxc') },
  '/nodes/{node}/dns': { returns: schemas.anyObject, get: dnsOf },
  '/nodes/{node}/hosts': { returns: schemas.anyObject, get: hostsFile },
  '/nodes/{node}/network': {
    returns: schemas.anyRows('iface'),
    options: [
      {
        name: 'type',
        type: 'string',
        valueText: `<${INTERFACE_TYPES.join(' | ')}>`,
        refuse: enumValidator(INTERFACE_TYPES),
        candidates: () => INTERFACE_TYPES,
        description: 'List only network interfaces of this type.',
      },
    ],
    get: (world, host, { type }) => networkRows(world, host, type),
  },
  '/nodes/{node}/network/{iface}': {
    returns: schemas.anyObject,
    get: (world, host, { iface = '' }) =>
      networkRows(world, host).find((row) => row.iface === iface) ??
      failParameter('iface', 'interface does not exist'),
  },
  '/nodes/{node}/services': { returns: schemas.anyRows('service'), get: serviceRows },
  '/nodes/{node}/services/{service}/state': {
    returns: schemas.anyObject,
    get: (world, host, { service = '' }) => serviceState(world, host, service),
  },
  '/nodes/{node}/subscription': { returns: schemas.anyObject, get: subscriptionOf },
  '/nodes/{node}/time': { returns: schemas.time, get: timeOf },
  '/nodes/{node}/replication': { returns: schemas.replicationStatus, get: replicationStatusRows },
  '/nodes/{node}/certificates/info': {
    returns: { kind: 'list', properties: CERTIFICATE_PROPERTIES },
    get: certificateRows,
  },
  '/nodes/{node}/disks/list': { returns: schemas.disks, get: diskRows },
  '/nodes/{node}/disks/zfs': { returns: schemas.zfsPools, get: zfsPoolRows },
  '/nodes/{node}/tasks': { returns: schemas.nodeTasks, options: taskOptions, get: filteredTasks },
  '/nodes/{node}/tasks/{upid}/log': {
    returns: schemas.taskLog,
    get: (world, host, { upid = '', start, limit }) =>
      taskLog(world, host, upid, Number(start ?? 0), Number(limit ?? 50)),
  },
  '/nodes/{node}/tasks/{upid}/status': {
    returns: schemas.taskStatus,
    get: (world, host, { upid = '' }) => taskStatus(world, host, upid),
  },
  '/nodes/{node}/status': { returns: schemas.anyObject, get: nodeStatus },
  '/nodes/{node}/storage': { returns: schemas.nodeStorages, get: storageStatusRows },
  '/nodes/{node}/storage/{storage}/status': { returns: schemas.anyObject, get: storageStatus },
  '/nodes/{node}/storage/{storage}/content': {
    returns: schemas.anyRows('volid'),
    options: VOLUME_FILTERS,
    get: storageContentRows,
  },
  '/nodes/{node}/config': { returns: schemas.anyObject, get: (world, host) => readNodeConfig(world, host) },
  '/access/groups/{groupid}': {
    returns: schemas.anyObject,
    get: (world, host, { groupid = '' }) => groupOf(world, host, groupid),
  },
  '/access/roles/{roleid}': {
    returns: schemas.anyObject,
    get: (world, host, { roleid = '' }) => roleOf(world, host, roleid),
  },
  '/access/users/{userid}': {
    returns: schemas.anyObject,
    get: (world, host, { userid = '' }) => userOf(world, host, userid),
  },
  '/access/acl': { returns: access.permissions, get: permissionRows },
  '/access/domains': { returns: access.realms, get: realmRows },
  '/access/groups': { returns: access.groups, get: groupRows },
  '/access/roles': { returns: access.roles, get: roleRows },
  '/access/users': {
    returns: access.users,
    options: access.userListOptions,
    get: userRows,
  },
  '/pools': { returns: schemas.pools, options: poolListOptions, get: poolRows },
  '/pools/{poolid}': { returns: schemas.anyObject, get: poolContents },
  '/storage': {
    returns: schemas.storages,
    get: (world, host) => storageRows(world, host).map(typedProperties),
  },
  '/storage/{storage}': {
    returns: schemas.anyObject,
    get: (world, host, path) => typedProperties(storageConfig(world, host, path)),
  },
};
