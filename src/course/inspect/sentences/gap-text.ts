/** The verdict, and what was not checked, in words. */
import type { Cluster, Flaw, Guest } from '../inventory.ts';
import { LIMITS } from '../limits.ts';
import type { Gap } from '../report/gaps.ts';
import { verdictOf } from '../report/verdict.ts';
import type { Risk } from '../risks/risks.ts';
import { type ClusterTexts, guestLabel, nameList } from './names.ts';

function flawText(text: ClusterTexts, { inventory }: Cluster, flaw: Flaw): string {
  const guest = inventory.guests.find(({ id }) => id === flaw.guest);
  const subject = guest ? guestLabel(guest) : flaw.topic && text(`gap.topic.${flaw.topic}`);
  const place = [flaw.line && text('line', { from: flaw.line }), flaw.node, subject]
    .filter(Boolean)
    .join(', ');
  const sentence = text(`gap.${flaw.kind}`, { node: flaw.node ?? '?' });
  const quoted = flaw.text ? text('gap.quoted', { sentence, text: flaw.text }) : `${sentence}.`;
  return place && flaw.kind !== 'unreachable' ? `${quoted} (${place})` : quoted;
}

function gapText(text: ClusterTexts, cluster: Cluster, gap: Gap): string {
  const guestList = (guests: readonly Guest[]) => nameList(text, guests.map(guestLabel));
  const nodeList = (nodes: readonly string[]) => nameList(text, nodes, LIMITS.nodes);
  switch (gap.kind) {
    case 'cluster':
      return text(`gap.cluster.${gap.topic}`);
    case 'nodes': {
      const topics = gap.topics.map((topic) => text(`gap.node.${topic}`)).join('; ');
      return text('gap.nodes', { nodes: nodeList(gap.nodes), topics });
    }
    case 'ambiguous':
      return text('gap.ambiguous', { lines: nameList(text, gap.lines.map(String)) });
    case 'flaw':
      return flawText(text, cluster, gap.flaw);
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

export function gapTexts(text: ClusterTexts, cluster: Cluster, gaps: readonly Gap[]): string[] {
  return [...new Set(gaps.map((gap) => gapText(text, cluster, gap)))];
}

interface Findings {
  readonly risks: readonly Pick<Risk, 'severity'>[];
  readonly gaps: readonly Gap[];
  /** All failures have been simulated. */
  readonly isFinished: boolean;
}

export function verdictText(text: ClusterTexts, { risks, gaps, isFinished }: Findings): string {
  const verdict = verdictOf(risks, gaps);
  if (verdict !== 'risks') {
    if (!isFinished) return text('verdict.pending');
    return text(verdict === 'ok' && risks.length > 0 ? 'verdict.okWithNotes' : `verdict.${verdict}`);
  }
  const found = (['critical', 'warning'] as const).flatMap((severity) => {
    const count = risks.filter((risk) => risk.severity === severity).length;
    return count === 0 ? [] : [text(`verdict.${severity}.${count === 1 ? 'one' : 'many'}`, { count })];
  });
  const values = { found: found.join(text('verdict.and')) };
  if (!isFinished) return text('verdict.risksSoFar', values);
  return text(gaps.length > 0 ? 'verdict.risksAndGaps' : 'verdict.risks', values);
}
