/**
 * The calculator's before-and-after comparison, and its two suggested improvements ("offers"): double the MTBF or
 * halve the MTTR.
 */
import { hoursOf } from '#availability/notation/time-unit.ts';
import { roundFloatNoise } from '#availability/notation/units.ts';
import { type CalculatorSettings, type Sought, scaleDuration } from '#course/models/calculator/model.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import type { EnteredDowntime } from './downtime-entry.ts';

export const OFFERS = ['mtbf', 'mttr'] as const;
export type Offer = (typeof OFFERS)[number];

export const ARCHITECTURE_EXAMPLES = ['server', 'dual-node', 'ceph'] as const;
export type ArchitectureExample = (typeof ARCHITECTURE_EXAMPLES)[number];

/**
 * The calculator's settings, plus the earlier settings (`before`) to compare them with. Outside the tool's own page,
 * both are in the URL, so that a presentation's second window shows the comparison too.
 */
export interface CalculatorState extends CalculatorSettings {
  readonly before?: CalculatorSettings | undefined;
  /** The offer that turned `before` into the current settings. */
  readonly offer?: Offer | undefined;
  /** The architecture that was chosen. Its times alone do not tell, because both clusters have the same. */
  readonly example?: ArchitectureExample | undefined;
  /** The quantity that was entered last. It is not in the URL. */
  readonly entered?: Sought | undefined;
  /** Set if the availability was last entered as a downtime. It is not in the URL. */
  readonly downtime?: EnteredDowntime | undefined;
}

export function settingsOf(state: CalculatorState): CalculatorSettings {
  const { sought, convention, mtbf, mttr, goal, year, month, service, devices, period } = state;
  return { sought, convention, mtbf, mttr, goal, year, month, service, devices, period };
}

/**
 * Returns a key that is equal for settings that differ only in their units, the hours that count in a period or an
 * unused field.
 */
export function inputKey({ sought, convention, mtbf, mttr, goal }: CalculatorSettings): string {
  const values = {
    mtbf: roundFloatNoise(hoursOf(mtbf)),
    mttr: roundFloatNoise(hoursOf(mttr)),
    availability: goal,
  };
  return JSON.stringify({ ...values, [sought]: null, convention });
}

/** Returns `next` with `before` as its baseline, unless that is the same calculation. */
export function withBaseline(before: CalculatorState, next: CalculatorState): CalculatorState {
  const isComparable = inputKey(before) !== inputKey(next);
  return { ...settingsOf(next), before: isComparable ? settingsOf(before) : undefined };
}

/**
 * Applies an offer, replacing the other one, or reverts it if it is already applied. The two offers are never
 * combined, and the availability always follows.
 */
export function toggleOffer(state: CalculatorState, offer: Offer): CalculatorState {
  const { devices, period } = state;
  const before = { ...settingsOf((state.offer && state.before) ?? state), devices, period };
  if (state.offer === offer) return before;
  const times = { mtbf: shownTime('mtbf', before), mttr: shownTime('mttr', before) };
  const improved = scaleDuration(times[offer], offer === 'mtbf' ? 2 : 0.5);
  return { ...before, ...times, sought: 'availability', [offer]: improved, before, offer };
}

/**
 * The earlier settings that the tool's own page compares with: an availability that the user gave, or the user's own
 * times before an offer. The values with which the page opens are nobody's.
 */
export function ownBaseline({ before, offer }: CalculatorState, opening: CalculatorSettings) {
  const isOwn = before && (offer ? inputKey(before) !== inputKey(opening) : before.sought !== 'availability');
  return isOwn ? before : undefined;
}
