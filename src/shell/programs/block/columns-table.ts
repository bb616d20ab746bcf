/** Formats tables in the style of util-linux's libsmartcols. */

export interface Column {
  readonly name: string;
  readonly isRight?: boolean;
  /** Minimum width in characters. */
  readonly minWidth?: number;
}

/** One row: its cells by column, and the rows below it in a tree. */
export interface Row {
  readonly cells: readonly string[];
  readonly children?: readonly Row[];
}

export interface TableStyle {
  readonly hasHeadings: boolean;
  /** The characters for drawing a tree in the first column; absent for a flat list. */
  readonly tree?: { readonly branch: string; readonly last: string; readonly through: string };
}

export const UTF8_TREE = { branch: '├─', last: '└─', through: '│ ' } as const;
export const ASCII_TREE = { branch: '|-', last: '`-', through: '| ' } as const;

/** Flattens a tree to lines. `prefix` holds the vertical guides of the ancestors. */
function flattened(
  rows: readonly Row[],
  tree: TableStyle['tree'],
  prefix: string,
): readonly (readonly string[])[] {
  return rows.flatMap(({ cells, children = [] }, at) => {
    const isLast = at === rows.length - 1;
    const [first = '', ...rest] = cells;
    const mark = tree ? (isLast ? tree.last : tree.branch) : '';
    const through = tree ? (isLast ? '  ' : tree.through) : '';
    return [[prefix + mark + first, ...rest], ...flattened(children, tree, prefix + through)];
  });
}

function linesOf(rows: readonly Row[], { tree }: TableStyle): readonly (readonly string[])[] {
  return rows.flatMap(({ cells, children = [] }) => [cells, ...flattened(children, tree, '')]);
}

/** Formats the rows with columns sized to their content. The last column is padded only if right-aligned. */
export function columnsTable(columns: readonly Column[], rows: readonly Row[], style: TableStyle): string {
  const lines = [...(style.hasHeadings ? [columns.map(({ name }) => name)] : []), ...linesOf(rows, style)];
  const widths = columns.map(({ minWidth = 0 }, at) =>
    Math.max(minWidth, ...lines.map((line) => (line[at] ?? '').length)),
  );
  const cell = (text: string, at: number) => {
    if (columns[at]?.isRight) return text.padStart(widths[at] ?? 0);
    return at === columns.length - 1 ? text : text.padEnd(widths[at] ?? 0);
  };
  return lines.map((line) => `${columns.map((_, at) => cell(line[at] ?? '', at)).join(' ')}\n`).join('');
}
