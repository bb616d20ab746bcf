/**
 * Converts between availabilities and positions on the nines ruler. The scale is logarithmic: each nine takes the
 * same length.
 */
import { fractionalNines } from '#availability/classes.ts';

/** A ruler's range in nines, and how finely its slider moves. */
export interface Scale {
  readonly from: number;
  readonly to: number;
  readonly stepsPerNine: number;
}

/** The scale for exploring the nines: 90 % to 99.99999 %. */
export const NINES_SCALE: Scale = { from: 1, to: 7, stepsPerNine: 100 };
/**
 * The calculator's scale: 99 % to 99.9999 %, which leaves space to label each class with its downtime. Its slider
 * stops only at round values such as 99.95 %.
 */
export const CLASS_SCALE: Scale = { from: 2, to: 6, stepsPerNine: 10 };

export const stepCount = ({ from, to, stepsPerNine }: Scale): number => (to - from) * stepsPerNine;

export interface Position {
  /** The fraction of the ruler's length, from 0 at the left end to 1 at the right. */
  readonly share: number;
  /** The side on which the value is out of range, if it is. */
  readonly beyond?: 'left' | 'right';
}

export function positionOf(unavailability: number, { from, to }: Scale): Position {
  const share = Number(((fractionalNines(unavailability) - from) / (to - from)).toFixed(6));
  if (share < 0) return { share: 0, beyond: 'left' };
  return share > 1 ? { share: 1, beyond: 'right' } : { share };
}

/** The slider's step for an unavailability, from 0 to `stepCount`. */
export function sliderStepOf(unavailability: number, scale = NINES_SCALE): number {
  return Math.round(positionOf(unavailability, scale).share * stepCount(scale));
}

/** Returns the roundest availability (the one with the fewest digits) that maps to this slider step. */
export function availabilityAt(step: number, scale = NINES_SCALE): number {
  const exact = 10 ** -(scale.from + step / scale.stepsPerNine);
  const rounded = [1, 2, 3].map((digits) => Number(exact.toPrecision(digits)));
  return Number((1 - (rounded.find((value) => sliderStepOf(value, scale) === step) ?? exact)).toFixed(12));
}
