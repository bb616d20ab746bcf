/** Parses API responses about nodes and guest lists. */

import { LIMITS } from '../../limits.ts';
import { addGuest, addHost, addNode, addSettings, markRead, wholeNumber } from '../context.ts';
import { readInterfaces } from '../interfaces.ts';
import { splitLines } from '../lines.ts';
import type { Row } from './document.ts';
import { type ApiResponse, numberIn } from './response.ts';

function addMemory({ context }: ApiResponse, node: string | undefined, total?: number, used?: number): void {
  if (!total || used === undefined) return;
  addHost(context, node, { memoryBytes: total, usedMemoryBytes: used });
  markRead(context, 'memory', node);
}

/** Records the guest in a row. Returns whether the row was understood. */
function addGuestRow(
  { context, line }: ApiResponse,
  row: Row,
  type: string | undefined,
  node?: string,
): boolean {
  const id = wholeNumber(row.get('vmid'));
  if (id === undefined || (type !== 'qemu' && type !== 'lxc')) return false;
  const known = context.paste.guests.get(id);
  const status = row.get('status') ?? 'unknown';
  addGuest(context, {
    line,
    id,
    type: type === 'lxc' ? 'ct' : 'vm',
    name: row.get('name'),
    seenOn: node,
    isRunning: status === 'unknown' ? undefined : status !== 'stopped',
    isTemplate: row.get('template') === '1' || undefined,
    lock: row.get('lock'),
    haState: known?.haState ?? row.get('hastate'),
    memoryMib: Math.round((numberIn(row, 'maxmem') ?? 0) / 2 ** 20) || undefined,
    diskGib: known?.diskGib ?? (Math.ceil((numberIn(row, 'maxdisk') ?? 0) / 2 ** 30) || undefined),
  });
  return true;
}

/** Marks a storage as inactive on each node that is online but reports the storage's status as unknown. */
function addInactiveStorages({ context: { paste }, rows }: ApiResponse): void {
  const having = (type: string, status: string) =>
    rows.filter((row) => row.get('type') === type && row.get('status') === status);
  const online = new Set(having('node', 'online').map((row) => row.get('node')));
  for (const row of having('storage', 'unknown')) {
    const [id, type, node] = [row.get('storage'), row.get('plugintype'), row.get('node')];
    if (!id || !type || !online.has(node) || paste.storageStates.size > LIMITS.guests) continue;
    const state = paste.storageStates.get(id) ?? { type, activeOn: new Set(), inactiveOn: new Set() };
    paste.storageStates.set(id, state);
    if (!state.activeOn.has(node)) state.inactiveOn.add(node);
  }
}

/** Reads `/cluster/resources` and `/nodes`. */
export function readResources(response: ApiResponse): boolean {
  const { context, line, rows, path, type, isWhole } = response;
  let isClear = true;
  for (const row of rows) {
    const [kind = '', name] = [row.get('type'), row.get('node')];
    if (kind === 'node' && name) {
      addNode(context, { line, name, isDead: row.get('status') === 'offline' || undefined });
      addMemory(response, name, numberIn(row, 'maxmem'), numberIn(row, 'mem'));
    } else if (name && addGuestRow(response, row, kind, name))
      addGuest(context, {
        line,
        id: Number(row.get('vmid')),
        node: name,
        resourcePool: row.get('pool') ?? '',
      });
    else isClear &&= /^(?:storage|pool|sdn|network)$/.test(kind);
  }
  addInactiveStorages(response);
  // If the command was not pasted, only a list with both nodes and storages is known not to be filtered by type.
  const hasGuests =
    path === ''
      ? ['node', 'storage'].every((kind) => rows.some((row) => row.get('type') === kind))
      : path === '/cluster/resources' && (type ?? 'vm') === 'vm';
  if (isWhole && hasGuests && isClear) {
    markRead(context, 'guests', '*');
    markRead(context, 'haResources');
  }
  return isClear;
}

/** Reads `/nodes/NODE/qemu` and `/nodes/NODE/lxc`. Only the rows of containers have a `type`. */
export function readGuestRows(response: ApiResponse): boolean {
  const { rows, node, path } = response;
  return rows.every((row) => addGuestRow(response, row, row.get('type') ?? (path.slice(1) || 'qemu'), node));
}

/** Reads `/cluster/status`, which does not show the votes. */
export function readClusterStatus({ context, line, rows }: ApiResponse): boolean {
  return rows.every((row) => {
    const [name, ip] = [row.get('name'), row.get('ip')];
    if (row.get('type') === 'cluster')
      addSettings(context, line, { clusterName: name, quorate: row.get('quorate') === '1' });
    else if (name === undefined) return false;
    else {
      const id = wholeNumber(row.get('nodeid')) || undefined;
      // `ip` is the host name's address and need not be on a corosync link, so use it only if the links are unknown.
      const isKnown = context.paste.settings.links !== undefined;
      const addresses = ip && !isKnown ? [ip] : undefined;
      addNode(context, { line, id, name, addresses, isDead: row.get('online') === '0' || undefined });
    }
    return true;
  });
}

/** Reads `/cluster/config/nodes`: the node list of `corosync.conf`, without its `quorum` section. */
export function readConfiguredNodes({ context, line, rows }: ApiResponse): boolean {
  const { settings } = context.paste;
  return rows.every((row) => {
    const addresses = [...'01234567'].flatMap((link) => row.get(`ring${link}_addr`) ?? []);
    if (addresses.length === 0) return false;
    const [id, votes] = [wholeNumber(row.get('nodeid')), wholeNumber(row.get('quorum_votes'))];
    addNode(context, { line, id, name: row.get('name') ?? row.get('node'), votes, addresses });
    settings.links = Math.max(settings.links ?? 0, addresses.length);
    return true;
  });
}

/** Reads the version and memory from `/nodes/NODE/status`. */
export function readNodeSummary(response: ApiResponse): boolean {
  const { context, node, rows } = response;
  return rows.every((row) => {
    const version = wholeNumber(/^pve-manager\/(\d\d?)\./.exec(row.get('pveversion') ?? '')?.[1]);
    if (version) addHost(context, node, { version });
    addMemory(response, node, numberIn(row, 'memory.total'), numberIn(row, 'memory.used'));
    return row.has('memory.total');
  });
}

const INTERFACE_OPTION =
  /^(?:gateway6?|bridge_ports|slaves|bond[-_](?:mode|miimon)|vlan-raw-device|ovs_(?:type|bridge|ports|bonds)|vxlan-[\w-]+)$/;

function stanzaOf(row: Row): string[] {
  const addresses = [row.get('cidr') ?? row.get('address'), row.get('cidr6') ?? row.get('address6')];
  const netmask = row.has('cidr') ? undefined : row.get('netmask');
  const options = [
    ...addresses.flatMap((address) => (address ? `address ${address}` : [])),
    ...(netmask ? [`netmask ${netmask}`] : []),
    ...[...row].flatMap(([key, value]) => (INTERFACE_OPTION.test(key) ? `${key} ${value || 'none'}` : [])),
    ...(row.get('options') ?? '').split('\n').filter(Boolean),
  ];
  return [
    `iface ${row.get('iface')} inet ${row.get('method') ?? 'manual'}`,
    ...options.map((each) => `\t${each}`),
  ];
}

/**
 * Reads `/nodes/NODE/network` by converting it to the equivalent `interfaces` file. The response omits SDN networks.
 */
export function readNetwork({ context, line, rows, node }: ApiResponse): boolean {
  const text = ['iface lo inet loopback', ...rows.flatMap(stanzaOf), 'source /etc/network/interfaces.d/*'];
  const lines = splitLines(text.join('\n')).map((each) => ({ ...each, number: line }));
  const inFile = { ...context, lines, host: node, command: 'cat /etc/network/interfaces' };
  const read =
    lines[0] && rows.every((row) => row.has('iface')) ? readInterfaces(inFile, lines[0], 0) : undefined;
  return read?.count === lines.length;
}
