/** The table printed by `zfs get` and `zpool get`: one line per object and property. */
import type { Column } from './columns.ts';
import type { Invocation } from './invocation.ts';

export type Field = 'name' | 'property' | 'value' | 'received' | 'source';

/** The source of a property's value, as the `-s` option names it. */
export type SourceKind = 'local' | 'default' | 'inherited' | 'received' | 'temporary' | 'none';

export const SOURCES: readonly SourceKind[] = [
  'local',
  'default',
  'inherited',
  'received',
  'temporary',
  'none',
];

export interface GetRow {
  readonly name: string;
  readonly property: string;
  readonly value: string;
  readonly received?: string;
  readonly source: { readonly kind: SourceKind; readonly from?: string };
}

export interface GetStyle {
  readonly fields: readonly Field[];
  readonly sources: readonly SourceKind[];
  readonly isScripted: boolean;
}

function sourceText({ kind, from }: GetRow['source']): string {
  if (kind === 'inherited') return `inherited from ${from ?? ''}`;
  return kind === 'none' ? '-' : kind;
}

function fieldText(row: GetRow, field: Field): string {
  if (field === 'source') return sourceText(row.source);
  return field === 'received' ? (row.received ?? '-') : row[field];
}

/**
 * Column widths. Every requested property counts, even if it is not shown. SOURCE must fit "inherited from" plus the
 * longest name.
 */
function widthsOf(columns: readonly Column[], nameWidth: number): Readonly<Record<Field, number>> {
  return {
    name: Math.max('NAME'.length, nameWidth),
    property: Math.max('PROPERTY'.length, ...columns.map(({ name }) => name.length)),
    value: Math.max('VALUE'.length, ...columns.map(({ width }) => width)),
    received: Math.max('RECEIVED'.length, ...columns.map(({ width }) => width)),
    source: Math.max('SOURCE'.length, nameWidth + 'inherited from'.length),
  };
}

/**
 * Formats the table.
 * @param columns one per property, as wide as its widest value
 * @param nameWidth length of the longest object name
 */
export function formatGetTable(
  rows: readonly GetRow[],
  columns: readonly Column[],
  nameWidth: number,
  { fields, sources, isScripted }: GetStyle,
): string {
  const shown = rows.filter(({ source }) => sources.includes(source.kind));
  if (shown.length === 0) return '';
  const widths = widthsOf(columns, nameWidth);
  const line = (text: (field: Field) => string) =>
    `${fields
      .map((field, index) =>
        index === fields.length - 1 ? text(field) : `${text(field).padEnd(widths[field])}  `,
      )
      .join('')}\n`;
  if (isScripted)
    return shown.map((row) => `${fields.map((field) => fieldText(row, field)).join('\t')}\n`).join('');
  return (
    line((field) => field.toUpperCase()) + shown.map((row) => line((field) => fieldText(row, field))).join('')
  );
}

/** Parses the columns of `-o`, which must be among the `known` ones. An invalid one ends the command. */
export function readFields(call: Invocation, list: string, known: readonly Field[]): readonly Field[] {
  const fields: Field[] = [];
  for (const word of list.split(',')) {
    if (fields.length === known.length) call.usage('too many fields given to -o option');
    const field = known.find((candidate) => candidate === word);
    if (field) fields.push(field);
    else if (word !== 'all') call.usage(`invalid column name '${word}'`);
    else if (fields.length > 0) call.usage('"all" conflicts with specific fields given to -o option');
    else fields.push(...known);
  }
  return fields;
}
