/** Durations as Ceph prints them. */

/** Each row holds a unit, its length in seconds, and the duration in seconds below which it is used. */
const AGES = [
  ['s', 1, 120],
  ['m', 60, 7200],
  ['h', 3600, 172_800],
  ['d', 86_400, 1_209_600],
  ['w', 604_800, Number.POSITIVE_INFINITY],
] as const;

/** Formats a duration, for example as `12m`. */
export function ageOf(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const [unit, length] = AGES.find(([, , below]) => seconds < below) ?? AGES[0];
  return `${Math.floor(seconds / length)}${unit}`;
}
