/** The quorum explorer's texts, and the summary sentence that says which nodes are quorate. */

import de from '#content/i18n/quorum.de.json' with { type: 'json' };
import en from '#content/i18n/quorum.en.json' with { type: 'json' };
import { type Lang, LOCALES, textsFor } from '../../../authoring.ts';
import { type NodeTone, nodeName, type Outcome } from './model.ts';
import type { Settings } from './settings.ts';

export const quorumTexts = (lang: Lang) => textsFor(lang, { de, en });
export type QuorumTexts = ReturnType<typeof quorumTexts>;

const listOf = (lang: Lang, ids: readonly number[]) =>
  new Intl.ListFormat(LOCALES[lang]).format(ids.map(nodeName));

export function describeOutcome(lang: Lang, outcome: Outcome): string {
  const text = quorumTexts(lang);
  if (outcome.tallies.size === 0) return text('say.allOff');
  if (outcome.isSplitBrain) return text('say.splitBrain');
  const describeNodes = (tone: Exclude<NodeTone, 'failed'>) => {
    const ids = outcome.nodes.filter((node) => node.tone === tone).map(({ id }) => id);
    return ids.length === 0 ? '' : text.plural(`say.${tone}`, ids.length, { nodes: listOf(lang, ids) });
  };
  const isDeviceDecisive = outcome.segments.some(
    ({ tally }) => tally?.isQuorate && tally.total - tally.fromDevice < tally.quorum,
  );
  return [
    isDeviceDecisive ? text('say.device') : '',
    describeNodes('healthy') || text('say.nobody', { quorum: outcome.quorum }),
    describeNodes('blocked'),
    describeNodes('fenced'),
  ]
    .filter(Boolean)
    .join(' ');
}

export function describeFile(lang: Lang, { versions }: Settings): string {
  const version = Math.max(...versions);
  const count = versions.filter((one) => one === version).length;
  return quorumTexts(lang)('say.version', { version, count, nodes: versions.length });
}
