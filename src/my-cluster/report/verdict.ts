/** The report in one word. */
import type { Risk } from '../risks/risks.ts';
import type { Gap } from './gaps.ts';

export type Verdict = 'ok' | 'risks' | 'incomplete';

/** Notes do not count: no guest stops for good and no data is lost, or a gap already covers the guess behind them. */
export function verdictOf(risks: readonly Pick<Risk, 'severity'>[], gaps: readonly Gap[]): Verdict {
  if (risks.some(({ severity }) => severity !== 'note')) return 'risks';
  return gaps.length > 0 ? 'incomplete' : 'ok';
}
