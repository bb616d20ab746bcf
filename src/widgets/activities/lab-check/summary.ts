/** Summarises the result of the lab check, which grades output pasted from the learner's own machines. */
import type { PastedResult } from '../../../course/progress/sections.ts';
import type { LabCheckTexts } from './texts.ts';

/**
 * Returns the summary of how many goals are met. Goals that the learner must check by hand count neither as met nor
 * as missed.
 */
export function resultText(text: LabCheckTexts, { met, unmet, unseen, byHand }: PastedResult): string {
  const total = met.length + unmet.length + unseen.length;
  return [
    text(met.length === total ? 'summary.all' : 'summary.some', { met: met.length, total }),
    unmet.length > 0 && text('summary.unmet', { count: unmet.length }),
    unseen.length > 0 && text('summary.unseen', { count: unseen.length }),
    byHand.length > 0 && text('summary.byHand', { count: byHand.length }),
  ]
    .filter(Boolean)
    .join(' ');
}
