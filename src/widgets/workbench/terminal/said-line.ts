/** When the line being typed has to be said aloud: letters that are typed or deleted a screen reader says by itself. */

/** Is one of the lines the other with a letter less, or are they the same? */
function isLetterApart(one: string, other: string): boolean {
  const [short, long] = one.length < other.length ? [one, other] : [other, one];
  if (long.length - short.length > 1) return false;
  const shared = [...short].findIndex((letter, at) => letter !== long[at]);
  const at = shared < 0 ? short.length : shared;
  return short.slice(at) === long.slice(at + 1);
}

/** What to say of a line that has changed: a recalled, completed or emptied one as it is; undefined for the rest. */
export function saidLine(before: string, now: string): string | undefined {
  return isLetterApart(before, now) ? undefined : now;
}
