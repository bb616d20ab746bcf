/** Finds the lines added to a log since it was last read. */

/** Enough for the whole of `pvecm status`. */
const LINES_MAX = 30;
const BLANK_OR_RULE = /^\s*$|^[\s=+\u2500-\u257f-]{4,}$/;

/**
 * Returns at most thirty new lines with text, and in `left` the number of further lines omitted. A log that has
 * become shorter yields none.
 */
export function newLines(
  before: readonly string[],
  after: readonly string[],
): { readonly lines: readonly string[]; readonly left: number } {
  const fresh = after.slice(before.length).filter((line) => !BLANK_OR_RULE.test(line));
  return { lines: fresh.slice(0, LINES_MAX), left: Math.max(0, fresh.length - LINES_MAX) };
}
