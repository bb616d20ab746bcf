/** The overall verdict of a report. */
import type { Risk } from '../risks/risks.ts';
import type { Gap } from './gaps.ts';

export type Verdict = 'ok' | 'risks' | 'incomplete';

/**
 * Derives the verdict from the risks and from the gaps in the pasted output. Risks of severity `note` are ignored:
 * they cause no lasting outage or data loss, or a gap already covers the assumption behind them.
 */
export function verdictOf(risks: readonly Pick<Risk, 'severity'>[], gaps: readonly Gap[]): Verdict {
  if (risks.some(({ severity }) => severity !== 'note')) return 'risks';
  return gaps.length > 0 ? 'incomplete' : 'ok';
}
