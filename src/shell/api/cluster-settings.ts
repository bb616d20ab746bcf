/** API responses below `/cluster`: options, log, backup jobs and Corosync configuration. */
import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { isPveAtLeast } from '#simulator/os/version-order.ts';
import { runningPmxcfs } from '#simulator/pmxcfs/cluster-status.ts';
import { datacenterConfig } from '#simulator/pmxcfs/datacenter.ts';
import { renderGeneratedFile } from '#simulator/pmxcfs/generated-files.ts';
import { readSections } from '#simulator/pmxcfs/section-config.ts';
import { parseCorosyncConfig } from '#simulator/quorum/config.ts';
import { DATACENTER_OPTIONS } from '#simulator/settings/datacenter-options.ts';
import { ownEntry, readProperties, type Schema } from '#simulator/settings/property-string.ts';
import { configuredNodes } from './cluster-config.ts';
import type { ApiObject, ApiValue } from './schema.ts';

/** Property strings that are not simulated, but that the API still returns as objects. */
const OTHER_PROPERTY_STRINGS = ['notify', 'tag-style', 'u2f', 'user-tag-access', 'webauthn'];

function optionValue(key: string, text: string): ApiValue {
  const format = ownEntry<Schema>(DATACENTER_OPTIONS, key)?.format;
  return format || OTHER_PROPERTY_STRINGS.includes(key) ? readProperties(text, format) : text;
}

/** `/cluster/options`: `datacenter.cfg` merged with the defaults. */
export function clusterOptions(world: World, host: string): ApiObject {
  return {
    'allowed-tags': [],
    ...(isPveAtLeast(world.os[host], '8.1') ? { mac_prefix: 'BC:24:11' } : {}),
    ...Object.fromEntries(
      Object.entries(datacenterConfig(world, host)).map(([key, text]) => [key, optionValue(key, text)]),
    ),
  };
}

/** Returns up to `max` cluster log entries, newest first (`/cluster/log`). */
export function clusterLogRows(world: World, host: string, max: number): readonly ApiValue[] {
  const running = runningPmxcfs(world, host);
  if (!running) return [];
  const text = renderGeneratedFile(world, host, running.pmxcfs, running.process, '.clusterlog');
  return (JSON.parse(text) as { readonly data: readonly ApiValue[] }).data.slice(0, max);
}

/** Lists the `vzdump` backup jobs (`/cluster/backup`). */
export function backupJobRows(world: World, host: string): readonly ApiObject[] {
  return readSections(readText(world, host, 'jobs.cfg') ?? '')
    .filter(({ type }) => type === 'vzdump')
    .map(({ type, id, properties }) => ({ type, id, ...properties }));
}

/** Lists the nodes in corosync.conf (`/cluster/config/nodes`). */
export function configuredNodeRows(world: World, host: string): readonly ApiObject[] {
  return configuredNodes(world, host).map(({ name, nodeId, votes, addresses }) => {
    const links = Object.entries(addresses).map(([link, address]) => [`ring${link}_addr`, address]);
    return {
      node: name,
      name,
      nodeid: String(nodeId),
      quorum_votes: String(votes),
      ...Object.fromEntries(links),
    };
  });
}

/** Returns the totem section of corosync.conf (`/cluster/config/totem`); empty on a standalone node. */
export function totemOf(world: World, host: string): ApiObject {
  const read = parseCorosyncConfig(readText(world, host, 'corosync.conf') ?? '');
  if (!read.ok) return {};
  const { clusterName, configVersion, linkNumbers, secauth } = read.config;
  const links = linkNumbers.map((link) => [String(link), { linknumber: String(link) }]);
  return {
    cluster_name: clusterName,
    config_version: String(configVersion),
    interface: Object.fromEntries(links),
    ip_version: 'ipv4-6',
    link_mode: 'passive',
    ...(secauth === undefined ? {} : { secauth }),
    version: '2',
  };
}
