const WHOLE_LINES_MAX = 4;
const GAP = '[…]';

/**
 * Shortens command output to the lines that match a pattern, marking each gap with `[…]`. Short output is kept in
 * full.
 */
export function excerpt(output: string, patterns: readonly RegExp[]): string {
  const lines = output.split('\n').filter((line) => line.trim() !== '');
  if (lines.length <= WHOLE_LINES_MAX) return lines.join('\n');
  const kept = lines.map((line) => (patterns.some((pattern) => pattern.test(line)) ? line : GAP));
  return kept.filter((line, index) => line !== GAP || kept[index - 1] !== GAP).join('\n');
}
