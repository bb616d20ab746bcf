/** Datacenter > Cluster: its name and version, and its nodes with their links. */
import { configuredNodes } from '../../../../shell/api/cluster-config.ts';
import { clusterStatus } from '../../../../shell/api/cluster-status.ts';
import { factsTable, type Page, type Part } from '../panel.ts';
import { clusterTools } from '../tools/cluster.ts';
import { NOTHING } from '../values.ts';
import type { Viewer } from '../viewer.ts';

function partsOf(viewer: Viewer): Part[] {
  const { world, host, text } = viewer;
  const cluster = clusterStatus(world, host).find((row) => row.type === 'cluster');
  const facts = cluster
    ? ([
        [text('clusterName'), cluster.name],
        [text('configVersion'), String(cluster.version)],
        [text('numberOfNodes'), String(cluster.nodes)],
      ] as const)
    : ([[text('status'), text('standalone')]] as const);
  const nodes = configuredNodes(world, host);
  const links = [...new Set(nodes.flatMap(({ addresses }) => Object.keys(addresses).map(Number)))].sort();
  return [
    { ...factsTable(text('clusterInformation'), facts), tools: clusterTools(viewer) },
    {
      kind: 'table',
      title: text('clusterNodes'),
      head: [text('nodename'), 'ID', 'Votes', ...links.map((link) => `Link ${link}`)],
      rows: nodes.map(({ name, nodeId, votes, addresses }) => ({
        id: name,
        cells: [name, String(nodeId), String(votes), ...links.map((link) => addresses[link] ?? NOTHING)],
      })),
    },
  ];
}

export function clusterPage(viewer: Viewer): Page {
  return { id: 'cluster', title: viewer.text('cluster'), parts: () => partsOf(viewer) };
}
