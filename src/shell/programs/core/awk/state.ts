/** The state of an awk program between two input lines, as plain JSON. */
import type { AwkValue } from './values.ts';

/** A value in serialisable form. NaN, infinities and -0 are saved as strings, because JSON cannot represent them. */
type SavedValue = AwkValue | { readonly number: string };

export interface AwkState {
  readonly variables: readonly (readonly [string, SavedValue])[];
  readonly arrays: readonly (readonly [string, readonly (readonly [string, SavedValue])[]])[];
  /** Indexes of the rules whose range pattern (`from, to`) has started and not yet ended. */
  readonly openRanges: readonly number[];
  readonly fields: readonly string[];
  readonly record: string;
  readonly exitCode: number;
}

function saveValue(value: AwkValue): SavedValue {
  const isPlain = typeof value !== 'number' || (Number.isFinite(value) && !Object.is(value, -0));
  return isPlain ? value : { number: Object.is(value, -0) ? '-0' : String(value) };
}

function restoreValue(saved: SavedValue): AwkValue {
  return typeof saved === 'object' && 'number' in saved ? Number(saved.number) : saved;
}

/** Serialises a table, preserving its order. */
export function saveTable(table: ReadonlyMap<string, AwkValue>): AwkState['variables'] {
  return [...table].map(([name, value]) => [name, saveValue(value)] as const);
}

/** The inverse of `saveTable`. */
export function restoreTable(saved: AwkState['variables']): Map<string, AwkValue> {
  return new Map(saved.map(([name, value]) => [name, restoreValue(value)]));
}
