/** The architecture comparison's live summary sentence. */
import { exact, formatNumber } from '#availability/notation/format-number.ts';
import { architectures } from '#course/three-architectures/architectures.ts';
import type { Lang } from '../../../authoring.ts';
import { comparisonTexts } from './texts.ts';
import type { ShownResults } from './useComparison.ts';

/** Summarises the architectures simulated so far, as in `Single node: 8 h 1 min down, 0 records lost; …`. */
export function summaryText(lang: Lang, results: ShownResults): string {
  const text = comparisonTexts(lang);
  const clauses = architectures.flatMap((each) => {
    const result = results[each];
    const architecture = text(`architecture.${each}`);
    if (result === undefined) return [];
    if (result === null) return [text('happened.notHit', { architecture })];
    const { downtimeS, downtime, isBack, lostRecords } = result;
    if (downtimeS === 0 && lostRecords === 0) return [text('happened.unhurt', { architecture })];
    const lost = formatNumber(lostRecords, lang, exact);
    return [text(isBack ? 'happened.world' : 'happened.away', { architecture, downtime, lost })];
  });
  return `${clauses.join('; ')}.`;
}
