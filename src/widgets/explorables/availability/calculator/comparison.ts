/**
 * The calculator's before-and-after comparison, and its two suggested improvements ("offers"): double the MTBF or
 * halve the MTTR.
 */
import { type CalculatorSettings, type Sought, scaleDuration } from '#course/models/calculator/model.ts';
import { shownTime } from '#course/models/calculator/values.ts';
import type { EnteredDowntime } from './downtime-entry.ts';
import { completeBaseline, isSameCalculation, settingsOf } from './fields.ts';

export const OFFERS = ['mtbf', 'mttr'] as const;
export type Offer = (typeof OFFERS)[number];

export const ARCHITECTURE_EXAMPLES = ['server', 'dual-node', 'ceph'] as const;
export type ArchitectureExample = (typeof ARCHITECTURE_EXAMPLES)[number];

/**
 * The calculator's settings, plus how the user arrived at them. Outside the tool's own page, the baseline is
 * in the URL, so that a presentation's second window shows the comparison too.
 */
export interface CalculatorState extends CalculatorSettings {
  /** The settings before the last change, with which the result is compared. */
  readonly baseline?: CalculatorSettings | undefined;
  /** The offer that turned the baseline into the current settings. */
  readonly offer?: Offer | undefined;
  /** The architecture that was chosen. Its times alone do not tell, because both clusters have the same. */
  readonly example?: ArchitectureExample | undefined;
  /** The quantity that was entered last. It is not in the URL. */
  readonly entered?: Sought | undefined;
  /** Set if the availability was last entered as a downtime. It is not in the URL. */
  readonly downtime?: EnteredDowntime | undefined;
}

/** The state without its history, as a link for others holds it. */
export const shareable = (state: CalculatorState): CalculatorState => ({
  ...settingsOf(state),
  example: state.example,
});

/** Returns `next` with `previous` as its baseline, unless that is the same calculation. */
export function withBaseline(previous: CalculatorState, next: CalculatorState): CalculatorState {
  return {
    ...settingsOf(next),
    baseline: isSameCalculation(previous, next) ? undefined : settingsOf(previous),
  };
}

/**
 * Applies an offer, replacing the other one, or reverts it if it is already applied. The two offers are never
 * combined, and the availability always follows.
 */
export function toggleOffer(state: CalculatorState, offer: Offer): CalculatorState {
  const baseline = completeBaseline((state.offer && state.baseline) ?? state, state);
  if (state.offer === offer) return baseline;
  const times = { mtbf: shownTime('mtbf', baseline), mttr: shownTime('mttr', baseline) };
  const improved = scaleDuration(times[offer], offer === 'mtbf' ? 2 : 0.5);
  return { ...baseline, ...times, sought: 'availability', [offer]: improved, baseline, offer };
}

/**
 * The baseline that the tool's own page shows: an availability that the user gave, or the user's own times before an
 * offer. It never compares with its initial settings, which the user did not choose.
 */
export function ownBaseline({ baseline, offer }: CalculatorState, initial: CalculatorSettings) {
  const isOwn =
    baseline && (offer ? !isSameCalculation(baseline, initial) : baseline.sought !== 'availability');
  return isOwn ? baseline : undefined;
}
