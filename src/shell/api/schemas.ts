/** Response schemas with the CLI's headings and renderers, as in Proxmox VE 9. */
import {
  bytes,
  duration,
  flag,
  fraction,
  integer,
  number,
  optional,
  type Properties,
  type ResponseSchema,
  text,
  timestamp,
  titled,
} from './schema.ts';

function list(properties: Properties, child?: string): ResponseSchema {
  return { kind: 'list', properties, ...(child === undefined ? {} : { child }) };
}

export const anyObject: ResponseSchema = { kind: 'object', properties: {} };

/** A list that shows all fields present. `child` is the property that names the child path. */
export function anyRows(child?: string): ResponseSchema {
  return list({}, child);
}

export const configuredNodes = list({ node: text }, 'node');

export const time: ResponseSchema = {
  kind: 'object',
  properties: {
    localtime: { type: 'integer', renderer: 'utc-timestamp' },
    time: { type: 'integer', renderer: 'timestamp' },
    timezone: text,
  },
};

export const version: ResponseSchema = {
  kind: 'object',
  properties: { console: optional(text), release: text, repoid: text, version: text },
};

export const nodes = list(
  {
    node: text,
    status: text,
    cpu: optional(fraction),
    level: optional(text),
    maxcpu: optional(integer),
    maxmem: optional(bytes),
    mem: optional(bytes),
    ssl_fingerprint: optional(text),
    uptime: optional(duration),
  },
  'node',
);

export const clusterStatus = list({
  id: text,
  name: text,
  type: text,
  ip: optional(text),
  level: optional(text),
  local: optional(flag),
  nodeid: optional(integer),
  nodes: optional(integer),
  online: optional(flag),
  quorate: optional(flag),
  version: optional(integer),
});

const RESOURCE_TEXTS = [
  'content',
  'hastate',
  'host-arch',
  'level',
  'lock',
  'name',
  'network',
  'network-type',
];
const MORE_TEXTS = [
  'node',
  'plugintype',
  'pool',
  'protocol',
  'sdn',
  'status',
  'storage',
  'tags',
  'zone-type',
];
const RESOURCE_SIZES = [
  'disk',
  'diskread',
  'diskwrite',
  'maxdisk',
  'maxmem',
  'mem',
  'memhost',
  'netin',
  'netout',
];

function all(names: readonly string[], property: ReturnType<typeof optional>): Properties {
  return Object.fromEntries(names.map((name) => [name, property]));
}

export const resources = list({
  id: text,
  type: text,
  ...all([...RESOURCE_TEXTS, ...MORE_TEXTS], optional(text)),
  ...all(RESOURCE_SIZES, optional(bytes)),
  'cgroup-mode': optional(integer),
  cpu: optional(fraction),
  maxcpu: optional(number),
  shared: optional(flag),
  template: optional(flag),
  uptime: optional(duration),
  vmid: optional(integer),
});

export const clusterTasks = list({ upid: text });

export const nodeTasks = list(
  {
    id: titled('ID', text),
    node: titled('Node', text),
    pid: titled('PID', integer),
    pstart: integer,
    starttime: titled('Starttime', timestamp),
    type: titled('Type', text),
    upid: titled('UPID', text),
    user: titled('User', text),
    endtime: titled('Endtime', optional(timestamp)),
    status: titled('Status', optional(text)),
  },
  'upid',
);

export const taskLog = list({ n: integer, t: text });

export const taskStatus: ResponseSchema = {
  kind: 'object',
  properties: {
    id: text,
    node: text,
    pid: integer,
    pstart: integer,
    starttime: integer,
    status: text,
    type: text,
    upid: text,
    user: text,
    exitstatus: optional(text),
  },
};

export const haResources = list({ sid: text }, 'sid');

export const haRules = list({ rule: text }, 'rule');
export const haGroups = list({ group: text }, 'group');
export const replicationStatus = list({ id: text }, 'id');

export const haStatus = list({
  id: text,
  node: text,
  status: text,
  type: text,
  'armed-state': optional(text),
  'auto-rebalance': optional(flag),
  crm_state: optional(text),
  failback: optional(flag),
  max_relocate: optional(integer),
  max_restart: optional(integer),
  quorate: optional(flag),
  request_state: optional(text),
  resource_mode: optional(text),
  sid: optional(text),
  state: optional(text),
  timestamp: optional(integer),
});

const PRESSURE = ['pressurecpufull', 'pressurecpusome', 'pressureiofull', 'pressureiosome'];

const guest: Properties = {
  status: text,
  vmid: integer,
  ...all([...PRESSURE, 'pressurememoryfull', 'pressurememorysome', 'cpu', 'cpus'], optional(number)),
  ...all(['diskread', 'diskwrite', 'maxdisk', 'maxmem', 'mem', 'netin', 'netout'], optional(bytes)),
  lock: optional(text),
  name: optional(text),
  tags: optional(text),
  template: optional(flag),
  uptime: optional(duration),
};

const vm: Properties = {
  ...guest,
  memhost: optional(bytes),
  pid: optional(integer),
  qmpstatus: optional(text),
  'running-machine': optional(text),
  'running-qemu': optional(text),
  serial: optional(flag),
};
const container: Properties = {
  ...guest,
  disk: optional(bytes),
  maxswap: optional(bytes),
  swap: optional(bytes),
};

export const vms = list(vm, 'vmid');
export const vmStatus: ResponseSchema = { kind: 'object', properties: { ...vm, ha: text } };
export const containers = list(container, 'vmid');
export const containerStatus: ResponseSchema = { kind: 'object', properties: { ...container, ha: text } };

export const zfsPools = list(
  { alloc: integer, dedup: number, frag: integer, free: integer, health: text, name: text, size: integer },
  'name',
);

export const disks = list({
  devpath: text,
  gpt: flag,
  mounted: flag,
  size: integer,
  by_id_link: optional(text),
  health: optional(text),
  model: optional(text),
  serial: optional(text),
  type: optional(text),
  used: optional(text),
  wearout: optional(text),
});

export const pools = list({ poolid: text, comment: optional(text), members: optional(text) }, 'poolid');

export const storages = list({ storage: text }, 'storage');

export const nodeStorages = list(
  {
    content: text,
    storage: text,
    type: text,
    active: optional(flag),
    avail: optional(bytes),
    enabled: optional(flag),
    formats: optional(text),
    select_existing: optional(flag),
    shared: optional(flag),
    total: optional(bytes),
    used: optional(bytes),
    used_fraction: optional(fraction),
  },
  'storage',
);
