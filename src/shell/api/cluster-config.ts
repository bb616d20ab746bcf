/** The nodes in corosync.conf, which the web interface lists as Cluster Nodes. */
import type { World } from '#simulator/cluster.ts';
import { readText } from '#simulator/ha/live/files.ts';
import { parseCorosyncConfig } from '#simulator/quorum/config.ts';
import type { ConfiguredNode, CorosyncConfig } from '#simulator/quorum/config-types.ts';

/** Parses the host's /etc/pve/corosync.conf. Returns undefined on a standalone host or if the file is invalid. */
export function corosyncConfig(world: World, host: string): CorosyncConfig | undefined {
  const read = parseCorosyncConfig(readText(world, host, 'corosync.conf') ?? '');
  return read.ok && read.config.nodes.length > 0 ? read.config : undefined;
}

/** The configured nodes, sorted by name; empty on a standalone host. */
export function configuredNodes(world: World, host: string): readonly ConfiguredNode[] {
  return corosyncConfig(world, host)?.nodes.toSorted((a, b) => (a.name < b.name ? -1 : 1)) ?? [];
}
