/** Finds the lines added to a log since it was last read. */

const LINES_MAX = 20;

/**
 * Returns at most twenty new non-blank lines, and in `left` the number of further lines omitted. A log that has
 * become shorter yields none.
 */
export function newLines(
  before: readonly string[],
  after: readonly string[],
): { readonly lines: readonly string[]; readonly left: number } {
  const fresh = after.slice(before.length).filter((line) => line.trim() !== '');
  return { lines: fresh.slice(0, LINES_MAX), left: Math.max(0, fresh.length - LINES_MAX) };
}
