/** The shop's disk as 200 squares: which of them each transfer carries, and how long that takes. */
import type { Moment } from '../authoring.ts';

export const SQUARES = 200;
export const SQUARE_GB = 2.5;
export const GIGABITS_PER_S = 1;
/** Shares no divisor with the number of squares, so each wait changes another one. */
const STRIDE = 73;

export const secondsFor = (squares: number): number => (squares * SQUARE_GB * 8) / GIGABITS_PER_S;

export interface Transfer {
  readonly at: number;
  readonly squares: readonly number[];
}

/** The transfers so far, and the squares that the next one would carry. Each wait changes one square. */
export function transfersIn({ actions }: Moment): { transfers: Transfer[]; unsent: number[] } {
  const transfers: Transfer[] = [];
  let unsent = Array.from({ length: SQUARES }, (_, at) => SQUARES - 1 - at);
  for (const [index, { name, at }] of actions.entries()) {
    if (name === 'send') transfers.push({ at, squares: unsent });
    unsent = name === 'send' ? [] : [...unsent, (index * STRIDE) % SQUARES];
  }
  return { transfers, unsent };
}
