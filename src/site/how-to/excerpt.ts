const WHOLE_LINES_MAX = 4;
const LINE_END_MAX = 60;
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

const shortened = (text: string): string => (text.length > LINE_END_MAX ? ` ${GAP}` : text);

/**
 * The distinct lines of an output that contain the pattern, with their columns closed up to fit a phone. Each is split so
 * that every second piece is a match.
 */
export function decidingLines(output: string, pattern: string): readonly (readonly string[])[] {
  const lines = new Set(output.split('\n').map((line) => line.trim().replace(/\s+/g, ' ')));
  return [...lines]
    .map((line) => line.split(new RegExp(`(${pattern})`)))
    .filter(({ length }) => length > 1)
    .map((pieces) => pieces.with(-1, shortened(pieces.at(-1) ?? '')));
}
