/**
 * The calculator's before-and-after comparison, and its two suggested improvements ("offers"): double the MTBF or
 * halve the MTTR.
 */
import { hoursOf } from '../../../../availability/notation/time-unit.ts';
import { roundFloatNoise } from '../../../../availability/notation/units.ts';
import { type CalculatorSettings, scaleDuration } from '../../../../course/models/calculator.ts';

export const OFFERS = ['mtbf', 'mttr'] as const;
export type Offer = (typeof OFFERS)[number];

/**
 * The calculator's settings, plus the earlier settings (`before`) to compare them with. Both are in the URL, so that
 * a shared link and a presentation's second window show the comparison too.
 */
export interface CalculatorState extends CalculatorSettings {
  readonly before?: CalculatorSettings | undefined;
  /** The offer that turned `before` into the current settings. */
  readonly offer?: Offer | undefined;
}

function settingsOf({ before: _before, offer: _offer, ...settings }: CalculatorState): CalculatorSettings {
  return settings;
}

/**
 * Returns a key that is equal for settings that differ only in their units, the length of the year or an unused
 * field.
 */
export function inputKey({ sought, convention, mtbf, mttr, goal }: CalculatorSettings): string {
  const values = {
    mtbf: roundFloatNoise(hoursOf(mtbf)),
    mttr: roundFloatNoise(hoursOf(mttr)),
    availability: goal,
  };
  return JSON.stringify({ ...values, [sought]: null, convention });
}

/** Returns `next` with `before` as its baseline, unless that is the same calculation or solves for something else. */
export function withBaseline(before: CalculatorState, next: CalculatorState): CalculatorState {
  const isComparable = before.sought === next.sought && inputKey(before) !== inputKey(next);
  return { ...settingsOf(next), before: isComparable ? settingsOf(before) : undefined };
}

/**
 * Applies an offer, replacing the other one, or reverts it if it is already applied. The two offers are never
 * combined.
 */
export function toggleOffer(state: CalculatorState, offer: Offer): CalculatorState {
  const before = settingsOf((state.offer && state.before) ?? state);
  if (state.offer === offer) return before;
  return { ...before, [offer]: scaleDuration(before[offer], offer === 'mtbf' ? 2 : 0.5), before, offer };
}
