/** Formats properties for the JSON output of zfs and zpool. */
import type { GetRow } from './get-table.ts';
import type { Json } from './json.ts';

/**
 * Converts a property value to JSON. With `asNumber` (`--json-int`), integers become JSON numbers instead of strings.
 */
export function jsonNumber(text: string, asNumber: boolean): Json {
  return asNumber && /^\d+$/.test(text) ? BigInt(text) : text;
}

export function jsonProperty({ value, source }: Pick<GetRow, 'value' | 'source'>, asNumber: boolean): Json {
  const data = source.kind === 'inherited' ? (source.from ?? '-') : '-';
  return { value: jsonNumber(value, asNumber), source: { type: source.kind.toUpperCase(), data } };
}
