/** Sentences that describe the parts of the cluster that were not checked. */

import type { Cluster } from '../assumptions.ts';
import type { Guest, InputIssue, Inventory } from '../inventory.ts';
import { LIMITS } from '../limits.ts';
import type { Gap } from '../report/gaps.ts';
import type { Doubt } from '../report/types.ts';
import type { ClusterTopic, NodeTopic, Topic } from '../topics.ts';
import { guestLabel, nameList } from './names.ts';
import type { ClusterTexts } from './texts.ts';

function inputIssueText(text: ClusterTexts, { inventory }: Cluster, flaw: InputIssue): string {
  const guest = inventory.guests.find(({ id }) => id === flaw.guest);
  const subject = guest ? guestLabel(guest) : flaw.topic && text(`gap.topic.${flaw.topic}`);
  const place = [flaw.line && text('line', { from: flaw.line }), flaw.node, subject]
    .filter(Boolean)
    .join(', ');
  const sentence = text(`gap.${flaw.kind}`, { node: flaw.node ?? '?' });
  const quoted = flaw.text ? text('gap.quoted', { sentence, text: flaw.text }) : `${sentence}.`;
  return place && flaw.kind !== 'unreachable' ? `${quoted} (${place})` : quoted;
}

function hasInputIssue({ flaws = [] }: Inventory, topic: Topic, node?: string): boolean {
  return flaws.some(
    (flaw) => flaw.topic === topic && flaw.guest === undefined && (flaw.node ?? node) === node,
  );
}

/** Describes a missing topic, and says so if its output was pasted but is incomplete or unclear. */
function clusterTopicText(text: ClusterTexts, inventory: Inventory, topic: ClusterTopic): string {
  const sentence = text(`gap.cluster.${topic}`);
  if (hasInputIssue(inventory, topic)) return text('gap.cluster.flawed', { sentence });
  return inventory.partlyRead?.includes(topic) ? text('gap.cluster.partial', { sentence }) : sentence;
}

function nodeTopicText(
  text: ClusterTexts,
  inventory: Inventory,
  topic: NodeTopic,
  nodes: readonly string[],
): string {
  const hasPool = (node: string) =>
    inventory.pools.some(
      (pool) =>
        pool.node === node &&
        !pool.assumed &&
        (topic === 'pools' || (topic === 'poolUsage' && pool.usedPercent !== undefined)),
    );
  const flawed = nodes.filter((node) => hasInputIssue(inventory, topic, node));
  const pasted = flawed.length > 0 ? flawed : nodes.filter(hasPool);
  const values = { topic: text(`gap.node.${topic}`), nodes: nameList(text, pasted) };
  if (pasted.length === 0) return values.topic;
  return text(flawed.length > 0 ? 'gap.node.flawed' : 'gap.node.partial', values);
}

function gapText(text: ClusterTexts, cluster: Cluster, gap: Gap): string {
  const guestList = (guests: readonly Guest[]) => nameList(text, guests.map(guestLabel));
  const nodeList = (nodes: readonly string[]) => nameList(text, nodes, LIMITS.nodes);
  switch (gap.kind) {
    case 'cluster':
      return clusterTopicText(text, cluster.inventory, gap.topic);
    case 'nodes': {
      const topics = gap.topics
        .map((topic) => nodeTopicText(text, cluster.inventory, topic, gap.nodes))
        .join('; ');
      return text('gap.nodes', { nodes: nodeList(gap.nodes), topics });
    }
    case 'ambiguous':
      return [
        text('gap.ambiguous', { lines: nameList(text, gap.lines.map(String)) }),
        ...(cluster.inventory.ambiguities ?? []).map((cause) => text(`gap.cause.${cause}`)),
      ].join(' ');
    case 'flaw':
      return inputIssueText(text, cluster, gap.flaw);
    case 'config':
    case 'backups':
    case 'replicas':
      return text(`gap.${gap.kind}`, { guests: guestList(gap.guests) });
    case 'raid':
      return text('gap.raid', { storages: nameList(text, gap.storages), nodes: nodeList(gap.nodes) });
    case 'lrm':
      return text('gap.lrm', { nodes: nodeList(gap.nodes) });
    case 'unplaced':
      return text('gap.unplaced', { storages: nameList(text, gap.storages) });
    case 'doubt':
      return text(`gap.doubt.${gap.doubt}`, { guests: guestList(gap.guests) });
    case 'rows':
      return text('gap.rows', { count: gap.count });
    case 'whatIf':
      return text('gap.whatIf');
  }
}

/** From this many missing outputs on, one sentence points to the collecting command. */
const EXCERPT_GAPS_MIN = 3;
/** The doubts that only repeat that output is missing. */
const MISSING_OUTPUT_DOUBTS: readonly Doubt[] = [
  'quorum',
  'ha',
  'storage',
  'replication',
  'node',
  'layout',
  'group',
];

/** A short name for output that was not pasted; undefined for any other gap. */
function missingOutput(text: ClusterTexts, { inventory }: Cluster, gap: Gap): string | undefined {
  if (gap.kind === 'config')
    return text('gap.missing.config', { guests: nameList(text, gap.guests.map(guestLabel)) });
  if (gap.kind === 'nodes') {
    const topics = gap.topics.map((topic) => nodeTopicText(text, inventory, topic, gap.nodes)).join(', ');
    return text('gap.missing.nodes', { nodes: nameList(text, gap.nodes, LIMITS.nodes), topics });
  }
  if (
    gap.kind !== 'cluster' ||
    hasInputIssue(inventory, gap.topic) ||
    inventory.partlyRead?.includes(gap.topic)
  )
    return undefined;
  return text(`gap.missing.${gap.topic}`);
}

export function gapTexts(text: ClusterTexts, cluster: Cluster, gaps: readonly Gap[]): string[] {
  const sentencesOf = (some: readonly Gap[]) => [...new Set(some.map((gap) => gapText(text, cluster, gap)))];
  const names = gaps.map((gap) => missingOutput(text, cluster, gap));
  const missing = names.filter((name) => name !== undefined);
  if (missing.length < EXCERPT_GAPS_MIN) return sentencesOf(gaps);
  const isConsequence = (gap: Gap) =>
    gap.kind === 'rows' || (gap.kind === 'doubt' && MISSING_OUTPUT_DOUBTS.includes(gap.doubt));
  return [
    ...sentencesOf(gaps.filter((gap, at) => !names[at] && !isConsequence(gap))),
    text('gap.excerpt', { missing: missing.join('; ') }),
  ];
}
