/**
 * The calculator's prediction question: which improvement ("offer") saves more downtime, twice the MTBF or half the
 * MTTR?
 */
import { type CalculatorSettings, calculate } from '../../../../course/models/calculator.ts';
import { type CalculatorState, inputKey, OFFERS, type Offer, toggleOffer } from './comparison.ts';

export const ANSWERS = [...OFFERS, 'same'] as const;

export interface OfferComparison {
  readonly answer: Offer | 'same';
  /** The annual downtime without an offer, and with each one. */
  readonly hours: Readonly<Record<'start' | Offer, number>>;
}

function annualHours(settings: CalculatorSettings): number {
  const view = calculate(settings);
  return view.kind === 'result' ? view.annualHours : Number.NaN;
}

/**
 * Returns the baseline settings if `state` differs from them by exactly one offer, whether the reader clicked its
 * button or typed the value. `opening` is the calculator's initial settings.
 */
export function baselineOf(
  opening: CalculatorSettings,
  state: CalculatorState,
): CalculatorSettings | undefined {
  const start = (state.offer && state.before) ?? opening;
  return OFFERS.some((offer) => inputKey(toggleOffer(start, offer)) === inputKey(state)) ? start : undefined;
}

/**
 * Compares the downtime with each offer. Undefined until the reader has tried each on its own. `seen` holds the
 * `inputKey` of every state so far.
 */
export function compareOffers(
  start: CalculatorSettings,
  seen: ReadonlySet<string>,
): OfferComparison | undefined {
  if (!OFFERS.every((offer) => seen.has(inputKey(toggleOffer(start, offer))))) return undefined;
  const hours = {
    start: annualHours(start),
    mtbf: annualHours(toggleOffer(start, 'mtbf')),
    mttr: annualHours(toggleOffer(start, 'mttr')),
  };
  if (Object.values(hours).some(Number.isNaN)) return undefined;
  if (Math.abs(hours.mtbf / hours.mttr - 1) < 1e-6) return { answer: 'same', hours };
  return { answer: hours.mtbf < hours.mttr ? 'mtbf' : 'mttr', hours };
}
