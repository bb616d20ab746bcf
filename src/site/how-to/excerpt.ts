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

/** A table's heading: capitals, as in `zfs list` and `lsblk`, or the first word of another program's. */
const HEADING =
  /^\s*(?:(?:[A-Z][A-Z:%-]+ +)+[A-Z%-]+ *$|(?:JobID|Name|Volid|VMID|Nodeid|Filesystem) +[A-Z\d])/;

/** Lines that are each split so that every second piece is a match. */
export interface Deciding {
  readonly isTable: boolean;
  readonly lines: readonly (readonly string[])[];
}

/** Leaves one space between the columns of a table. */
function narrowed(rows: readonly string[]): readonly string[] {
  const isBlank = (at: number) => rows.every((row) => !row.charAt(at).trim());
  return rows.map((row) =>
    row.replace(/\s/g, (_, at: number) => (isBlank(at) && isBlank(at - 1) ? '' : ' ')).trimEnd(),
  );
}

/**
 * The lines of an output that contain the pattern, in which one space stands for any gap. The rows of a table keep
 * their heading and columns. Other lines are closed up to fit a phone, and are not repeated.
 */
export function decidingLines(output: string, pattern: string): readonly Deciding[] {
  const split = (line: string) =>
    line
      .trim()
      .replace(/\s+/g, ' ')
      .split(new RegExp(`(${pattern})`));
  const matches = (line: string) => split(line).length > 1;
  const spaced = (row: string) => {
    const [indent = '', ...gaps] = row.match(/^ *| +/g) ?? [];
    return split(row).map((piece, at) => (at ? '' : indent) + piece.replace(/ /g, () => gaps.shift() ?? ' '));
  };
  const blocks: [string, ...string[]][] = [];
  for (const line of output.split('\n')) {
    const last = blocks.at(-1);
    if (last && HEADING.test(last[0]) && line.trim() && !HEADING.test(line)) last.push(line);
    else blocks.push([line]);
  }
  const found = blocks
    .filter((block) => block.some(matches))
    .map(([first, ...rows]): Deciding => {
      if (HEADING.test(first))
        return { isTable: true, lines: narrowed([first, ...rows.filter(matches)]).map(spaced) };
      const pieces = split(first);
      return { isTable: false, lines: [pieces.with(-1, shortened(pieces.at(-1) ?? ''))] };
    });
  return [...new Map(found.map((one) => [one.lines.join(), one])).values()];
}
