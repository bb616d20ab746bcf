/**
 * Splits pasted `zpool` output from several nodes into one text per node, where no shell prompt names the nodes. Nodes
 * that replicate have pools of the same name, which the parser would otherwise merge.
 */
import type { Line } from '../parse/line.ts';
import { linesOf, splitRows } from '../parse/lines.ts';

export interface NodeText {
  readonly text: string;
  /** The number of lines above it in the whole text. */
  readonly offset: number;
}

/** The beginning of a pool's output. */
interface Output {
  readonly kind: 'status' | 'list' | 'list -v';
  readonly pool: string;
  /** The position of its first line, or of the command above that. */
  readonly at: number;
}

/** Detects the start of a `zpool status` or `zpool list` at this line. Returns one output or none. */
function outputAt(lines: readonly Line[], at: number): Output[] {
  const [above, line, below, next] = [-1, 0, 1, 2].map((step) => lines[at + step]);
  const start = above?.command === undefined ? at : at - 1;
  const pool = /^pool: (.+)/.exec(line?.text ?? '')?.[1];
  if (pool && below?.text.startsWith('state: ')) return [{ kind: 'status', pool, at: start }];
  if (!below || !/^NAME SIZE (?:ALLOC|USED) /.test(line?.text ?? '')) return [];
  const kind = next && next.indent > below.indent && !next.text.startsWith('pool: ') ? 'list -v' : 'list';
  return [{ kind, pool: below.text.split(' ')[0] ?? '', at: start }];
}

/**
 * Finds the lines at which another node's output begins. The same commands were probably run on each node in the same
 * order, so a new node starts whenever the first repeated command (`leading`) shows a pool again.
 */
function boundariesOf(lines: readonly Line[]): number[] {
  const outputs = lines.flatMap((_, at) => outputAt(lines, at));
  const keyOf = ({ kind, pool }: Output): string => `${kind} ${pool}`;
  const lastOf = new Map(outputs.map((output) => [keyOf(output), output]));
  const leading = outputs.find((output) => lastOf.get(keyOf(output)) !== output)?.kind;
  const seen = new Set<string>();
  return outputs.flatMap(({ kind, pool, at }) => {
    if (kind !== leading) return [];
    const isRepeated = seen.has(pool);
    if (isRepeated) seen.clear();
    seen.add(pool);
    return isRepeated ? at : [];
  });
}

/** Splits only the part above the first prompt with a host name or `ssh`. Below it, the parser tells nodes apart. */
export function nodeTexts(text: string): NodeText[] {
  const rows = splitRows(text);
  const lines = linesOf(rows);
  const firstNamed = lines.findIndex(({ host, command = '' }) => host || /\bssh /.test(command));
  const starts = [0, ...boundariesOf(firstNamed < 0 ? lines : lines.slice(0, firstNamed))];
  if (starts.length === 1) return [{ text, offset: 0 }];
  const linesFrom = (at: number): string =>
    lines
      .slice(starts[at], starts[at + 1])
      .map((line) => `${line.text}\n`)
      .join('');
  // An output that was pasted twice in a row is not that of another node.
  const offsets = starts.flatMap((start, at) => {
    if (at === 0) return 0;
    return linesFrom(at).startsWith(linesFrom(at - 1)) ? [] : (lines[start]?.number ?? 1) - 1;
  });
  return offsets.map((offset, at) => ({
    offset,
    text: rows
      .slice(offset, offsets[at + 1])
      .map((row) => row.text)
      .join('\n'),
  }));
}
