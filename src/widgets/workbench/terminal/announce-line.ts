/**
 * Decides when to announce the line being edited. Screen readers already announce single typed or deleted characters.
 */

/** Whether the lines are equal or differ by one inserted character. */
function differsByAtMostOneCharacter(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  if (long.length - short.length > 1) return false;
  const firstDifference = [...short].findIndex((letter, at) => letter !== long[at]);
  const at = firstDifference < 0 ? short.length : firstDifference;
  return short.slice(at) === long.slice(at + 1);
}

/** Returns the new line if it was recalled, completed or cleared; otherwise undefined. */
export function lineToAnnounce(before: string, now: string): string | undefined {
  return differsByAtMostOneCharacter(before, now) ? undefined : now;
}
