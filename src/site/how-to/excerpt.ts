const WHOLE_LINES_MAX = 4;
const LINE_END_MAX = 60;
const PHONE_COLUMNS = 36;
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

/**
 * Leaves one space between the columns of a table. If that is too wide, each run of unmarked columns after the first
 * becomes `…`. If it is still too wide, its rows wrap like other lines.
 */
function narrowed(lines: Deciding['lines']): Deciding {
  const masks = lines.map((row) => row.map((one, at) => one.replace(/\S/g, at % 2 ? 'M' : 'x')).join(''));
  const length = Math.max(...masks.map((mask) => mask.length));
  const useOf = (at: number) => ['M', 'x'].find((use) => masks.some((mask) => mask[at] === use)) ?? ' ';
  // For each position, the plan says whether some row marks (M) or uses (x) it, or whether it is dropped (-).
  let plan = Array.from({ length }, (_, at) => useOf(at)).join('');
  plan = plan.replace(/(?<!\S) /g, '-');
  const fits = () => plan.replaceAll('-', '').length <= PHONE_COLUMNS;
  if (!fits()) plan = plan.replace(/(?<=\w -*)x+(?: -*x+)*\b/g, (run) => '…'.padEnd(run.length, '-'));
  const cut = (row: readonly string[], at = 0) =>
    row.map((piece) => piece.replace(/./g, (char) => ({ '…': '…', '-': '' })[plan.charAt(at++)] ?? char));
  return { isTable: fits(), lines: lines.map((row) => cut(row)) };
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
    const [indent = '', ...gaps] = row.replace(/\s/g, ' ').match(/^ *| +/g) ?? [];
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
      if (HEADING.test(first)) return narrowed([first, ...rows.filter(matches)].map(spaced));
      const pieces = split(first);
      return { isTable: false, lines: [pieces.with(-1, shortened(pieces.at(-1) ?? ''))] };
    });
  return [...new Map(found.map((one) => [one.lines.join(), one])).values()];
}
