/**
 * Converts between availabilities and positions on the nines ruler. The scale is logarithmic: each nine takes the
 * same length.
 */
import { fractionalNines } from '../../../../availability/classes.ts';

/** The ends of a ruler, in nines. */
export interface Ends {
  readonly from: number;
  readonly to: number;
}

/** The range of the adjustable ruler: 90 % to 99.99999 %. */
export const SLIDER_ENDS: Ends = { from: 1, to: 7 };
/**
 * The range of a ruler that shows a result: 99 % to 99.9999 %, which leaves space to label each class with its
 * downtime.
 */
export const RESULT_ENDS: Ends = { from: 2, to: 6 };

const STEPS_PER_NINE = 100;
export const rulerSteps = (SLIDER_ENDS.to - SLIDER_ENDS.from) * STEPS_PER_NINE;

export interface Position {
  /** The fraction of the ruler's length, from 0 at the left end to 1 at the right. */
  readonly share: number;
  /** The side on which the value is out of range, if it is. */
  readonly beyond?: 'left' | 'right';
}

export function positionOf(unavailability: number, { from, to }: Ends): Position {
  const share = Number(((fractionalNines(unavailability) - from) / (to - from)).toFixed(6));
  if (share < 0) return { share: 0, beyond: 'left' };
  return share > 1 ? { share: 1, beyond: 'right' } : { share };
}

/** The slider's step for an unavailability, from 0 to `rulerSteps`. */
export function sliderStepOf(unavailability: number): number {
  return Math.round(positionOf(unavailability, SLIDER_ENDS).share * rulerSteps);
}

/** Returns the roundest availability (the one with the fewest digits) that maps to this slider step. */
export function availabilityAt(step: number): number {
  const exact = 10 ** -(SLIDER_ENDS.from + step / STEPS_PER_NINE);
  const rounded = [1, 2, 3].map((digits) => Number(exact.toPrecision(digits)));
  return Number((1 - (rounded.find((value) => sliderStepOf(value) === step) ?? exact)).toFixed(12));
}
