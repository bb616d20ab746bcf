/** JSON as Perl's canonical `to_json` prints it: sorted keys and, when pretty, three spaces of indentation. */

const INDENT = '   ';

interface Layout {
  readonly colon: string;
  readonly block: (open: string, lines: readonly string[], close: string, indent: string) => string;
}

const PRETTY: Layout = {
  colon: ' : ',
  block(open, lines, close, indent) {
    if (lines.length === 0) return open + close;
    const inner = lines.map((line) => `${indent}${INDENT}${line}`).join(',\n');
    return `${open}\n${inner}\n${indent}${close}`;
  },
};

const COMPACT: Layout = { colon: ':', block: (open, lines, close) => open + lines.join(',') + close };

function render(layout: Layout, value: unknown, indent: string): string {
  if (value === null || value === undefined) return 'null';
  if (typeof value !== 'object') return JSON.stringify(value);
  const deeper = indent + INDENT;
  if (Array.isArray(value)) {
    const items = value.map((item: unknown) => render(layout, item, deeper));
    return layout.block('[', items, ']', indent);
  }
  const entries: [string, unknown][] = Object.entries(value);
  const lines = entries
    .filter(([, item]) => item !== undefined)
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, item]) => `${JSON.stringify(key)}${layout.colon}${render(layout, item, deeper)}`);
  return layout.block('{', lines, '}', indent);
}

/** Pretty-prints plain data, with a final line feed. Undefined properties are omitted. */
export function prettyJson(value: unknown): string {
  return `${render(PRETTY, value, '')}\n`;
}

/** Like `prettyJson`, but on one line and without a line feed. */
export function compactJson(value: unknown): string {
  return render(COMPACT, value, '');
}
