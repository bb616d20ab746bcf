/**
 * Column layout for the property tables of zfs and zpool. `list` prints one row per object, `get` one row per
 * property.
 */

/** The layout of one property's column. */
export interface Column {
  /** The property name as requested. */
  readonly name: string;
  readonly heading: string;
  readonly isRight: boolean;
  readonly isHeadingRight: boolean;
  readonly width: number;
  /** The values always fit the initial width, so the column does not grow. */
  readonly isFixed: boolean;
}

interface PropertyDescription {
  readonly name: string;
  readonly header: string;
  readonly type: 'number' | 'text' | 'index';
  readonly values?: string;
  readonly words?: readonly string[];
  readonly isFlexible?: boolean;
}

/** Width of the longest human-readable number, such as `20.4M`. */
const NUMBER_WIDTH = 5;

function minWidth({ header, type, words }: PropertyDescription): number {
  if (type === 'number') return Math.max(header.length, NUMBER_WIDTH);
  return Math.max(header.length, ...(type === 'index' ? (words ?? []).map((word) => word.length) : []));
}

/** The column of a native property. Numbers are aligned to the right, except for dates. */
export function nativeColumn(property: PropertyDescription): Column {
  const { name, header, type, values } = property;
  const isRight = type === 'number' && values !== '<date>';
  return {
    name,
    heading: header,
    isRight,
    isHeadingRight: isRight,
    width: minWidth(property),
    isFixed: type === 'index' || (type === 'number' && property.isFlexible !== true),
  };
}

/** The column of a non-native property, such as a user property. Its heading is always aligned to the left. */
export function customColumn(name: string, isRight = false): Column {
  return {
    name,
    heading: name.toUpperCase(),
    isRight,
    isHeadingRight: false,
    width: name.length,
    isFixed: false,
  };
}

/** Widens columns to fit their values. With `isLiteral` (exact numbers), fixed columns grow too. */
export function fitColumns(
  columns: readonly Column[],
  rows: readonly (readonly string[])[],
  isLiteral: boolean,
): readonly Column[] {
  return columns.map((column, index) => {
    if (column.isFixed && !isLiteral) return column;
    const longest = Math.max(column.width, ...rows.map((row) => row[index]?.length ?? 0));
    return { ...column, width: longest };
  });
}

function cell(text: string, { isRight, width }: Column, isLast: boolean): string {
  if (isRight) return text.padStart(width);
  return isLast ? text : text.padEnd(width);
}

/** Formats one row of a listing. With `isScripted` (`-H`), values are separated by tabs and not padded. */
export function listRow(columns: readonly Column[], values: readonly string[], isScripted: boolean): string {
  if (isScripted) return `${values.join('\t')}\n`;
  const cells = columns.map((column, index) =>
    cell(values[index] ?? '', column, index === columns.length - 1),
  );
  return `${cells.join('  ')}\n`;
}

export function listHeading(columns: readonly Column[]): string {
  return listRow(
    columns.map((column) => ({ ...column, isRight: column.isHeadingRight })),
    columns.map(({ heading }) => heading),
    false,
  );
}
