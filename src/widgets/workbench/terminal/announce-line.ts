/**
 * Decides when to announce the line being edited. Screen readers already announce single typed or deleted characters.
 */

/** Whether the lines are equal or differ by one inserted character. */
function isLetterApart(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  if (long.length - short.length > 1) return false;
  const shared = [...short].findIndex((letter, at) => letter !== long[at]);
  const at = shared < 0 ? short.length : shared;
  return short.slice(at) === long.slice(at + 1);
}

/** Returns the new line if it was recalled, completed or cleared; otherwise undefined. */
export function lineToAnnounce(before: string, now: string): string | undefined {
  return isLetterApart(before, now) ? undefined : now;
}
