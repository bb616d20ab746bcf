/** Limits the sweeps to games that differ. `ALL_GAMES=1` lifts the limits. */
import { SAFEGUARDS } from '#course/models/shop-game/game.ts';

export const PLAYS_ALL = process.env.ALL_GAMES === '1';

/** Two disks of a mirror, two links and two cables of a bond are alike, so the second breaks only after the first. */
export const TWINS = { disk1b: 'disk1a', disk2b: 'disk2a', lan1b: 'lan1a', lan2b: 'lan2a', link1: 'link0' };

export const mirrorsAnother = (first: string, second: string): boolean =>
  !PLAYS_ALL && (first in TWINS || (second in TWINS && TWINS[second] !== first));

/** The sets of safeguards to switch off. */
export const SETS = Array.from({ length: 2 ** SAFEGUARDS.length }, (_, bits) =>
  SAFEGUARDS.filter((_one, at) => bits & (1 << at)),
).filter((without) => without.includes('qdevice') || !without.includes('majority'));
