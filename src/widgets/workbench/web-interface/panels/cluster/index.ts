/** Datacenter > Cluster: its name and version, and its nodes with their links. */
import type { Context } from '#course/web-interface/action.ts';
import { CLUSTER_ACTIONS } from '#course/web-interface/actions/cluster/index.ts';
import { configuredNodes, corosyncConfig } from '#shell/api/cluster-config.ts';
import { type Area, factsTable, type Part } from '../../panel.ts';
import { NO_VALUE } from '../../values.ts';

function clusterPage({ world, host, text }: Context): Part[] {
  const config = corosyncConfig(world, host);
  const nodes = configuredNodes(world, host);
  const facts: [string, string][] = config
    ? [
        [text('clusterName'), config.clusterName],
        [text('configVersion'), String(config.configVersion)],
        [text('numberOfNodes'), String(nodes.length)],
      ]
    : [[text('status'), text('standalone')]];
  const links = [...new Set(nodes.flatMap(({ addresses }) => Object.keys(addresses).map(Number)))].sort();
  return [
    { ...factsTable(text('clusterInformation'), facts), tools: CLUSTER_ACTIONS },
    {
      kind: 'table',
      title: text('clusterNodes'),
      head: [text('nodename'), 'ID', 'Votes', ...links.map((link) => `Link ${link}`)],
      rows: nodes.map(({ name, nodeId, votes, addresses }) => ({
        id: name,
        cells: [name, String(nodeId), String(votes), ...links.map((link) => addresses[link] ?? NO_VALUE)],
      })),
    },
  ];
}

export const CLUSTER_AREA: Area = { pages: { datacenter: { cluster: clusterPage } } };
