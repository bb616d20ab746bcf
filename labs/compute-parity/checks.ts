import type { ExerciseCode } from '../../src/authoring.ts';

const D1 = 0x47;
const D2 = 0x93;
const D3 = 0x28;
const NEW_D1 = 0x6e;
const PARITY = D1 ^ D2 ^ D3;
/** D2 as computed from the new D1 and the old parity. */
const REBUILT = NEW_D1 ^ D3 ^ PARITY;

const hex = (byte: number): string => `0x${byte.toString(16).toUpperCase().padStart(2, '0')}`;

export const values: ExerciseCode['values'] = () => ({
  d1: hex(D1),
  d2: hex(D2),
  d3: hex(D3),
  newD1: hex(NEW_D1),
  parity: hex(PARITY),
  rebuilt: hex(REBUILT),
});

export const results: ExerciseCode['results'] = {
  parity: () => ({ value: PARITY, errors: { sum: D1 + D2 + D3 } }),
  rebuilt: () => ({ value: REBUILT, errors: { original: D2, 'new-parity': NEW_D1 ^ D2 ^ D3 } }),
  difference: () => ({ value: REBUILT ^ D2, errors: { subtracted: Math.abs(REBUILT - D2) } }),
};
