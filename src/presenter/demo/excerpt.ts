/** Shortens a step's commands and output to the few rows of terminal that a still has room for. */
import type { Action } from './script.ts';

export const ROWS = 8;
export const COLUMNS = 94;
/** The rows that one command or line of output may take. */
const LINE_ROWS = 2;
const OMISSION = '…';

export interface ExcerptLine {
  readonly kind: 'command' | 'fault' | 'output' | 'highlight';
  readonly text: string;
}

const GAP: ExcerptLine = { kind: 'output', text: OMISSION };

export const rowCount = (lines: readonly ExcerptLine[]): number =>
  lines.reduce((sum, { text }) => sum + Math.max(1, Math.ceil(text.length / COLUMNS)), 0);

function shortened({ kind, text }: ExcerptLine): ExcerptLine {
  const length = LINE_ROWS * COLUMNS;
  return { kind, text: text.length > length ? text.slice(0, length - 1) + OMISSION : text };
}

/** Narrows the gaps between the columns of a table that would wrap. */
function narrowed(lines: readonly ExcerptLine[]): readonly ExcerptLine[] {
  if (lines.every(({ text }) => text.length <= COLUMNS)) return lines;
  const isGap = (at: number) => lines.every(({ text }) => (text[at] ?? ' ') === ' ');
  return lines.map(({ kind, text }) => ({
    kind,
    text: text.replace(/ /g, (space, at: number) => (isGap(at) && isGap(at + 1) ? '' : space)),
  }));
}

/** Returns the kept lines, with a mark wherever others are left out. */
function withGaps(lines: readonly ExcerptLine[], kept: ReadonlySet<number>): readonly ExcerptLine[] {
  return lines.flatMap((line, at) => (kept.has(at) ? line : at === 0 || kept.has(at - 1) ? GAP : []));
}

/**
 * Lists the actions, with the output below the one at index `command`. Where the rows do not suffice, that command and
 * the highlighted lines are kept first, then the other actions, and then the output nearest to a highlighted line.
 */
export function excerptOf(
  actions: readonly Action[],
  output: readonly ExcerptLine[],
  command = actions.length - 1,
): readonly ExcerptLine[] {
  const typed = actions.map(
    ({ host, text }): ExcerptLine =>
      host ? { kind: 'command', text: `${host}# ${text}` } : { kind: 'fault', text },
  );
  const lines = [...typed.slice(0, command + 1), ...narrowed(output), ...typed.slice(command + 1)].map(
    shortened,
  );
  if (rowCount(lines) <= ROWS) return lines;
  const outputIndexes = output.map((_, at) => command + 1 + at);
  const actionIndexes = typed.map((_, at) => (at > command ? at + output.length : at));
  const highlighted = outputIndexes.filter((at) => lines[at]?.kind === 'highlight').slice(0, ROWS);
  const anchors = highlighted.length > 0 ? highlighted : [command + 1];
  const distance = (at: number) => Math.min(...anchors.map((anchor) => Math.abs(anchor - at)));
  const nearest = outputIndexes.toSorted((a, b) => distance(a) - distance(b)).slice(0, 2 * ROWS);
  const kept = new Set<number>();
  for (const at of [command, ...highlighted, ...actionIndexes, ...nearest])
    if (rowCount(withGaps(lines, new Set([...kept, at]))) <= ROWS) kept.add(at);
  return withGaps(lines, kept);
}
