/** The three values that the calculator's fields show: two as entered, and the third calculated and rounded. */

import { roundAvailability } from '#availability/notation/percent.ts';
import { type Duration, hoursOf } from '#availability/notation/time-unit.ts';
import { availabilityFromRepair } from '#availability/repair.ts';
import { neededTime } from './advice.ts';
import type { CalculatorSettings } from './model.ts';

/** An availability with more decimals was not typed as a percentage, but converted from a downtime. */
const MOST_TYPED_DECIMALS = 12;

export function shownTime(time: 'mtbf' | 'mttr', settings: CalculatorSettings): Duration {
  return settings.sought === time ? neededTime(time, settings) : settings[time];
}

/** The formula's result for the two times as shown. */
export function repairOf(settings: CalculatorSettings) {
  return availabilityFromRepair({
    convention: settings.convention,
    mtbfHours: hoursOf(shownTime('mtbf', settings)),
    mttrHours: hoursOf(shownTime('mttr', settings)),
  });
}

export function shownAvailability({ sought, goal }: CalculatorSettings, unavailability: number): number {
  const isTyped = sought !== 'availability' && goal === Number(goal.toFixed(MOST_TYPED_DECIMALS));
  return isTyped ? goal : roundAvailability(unavailability);
}
