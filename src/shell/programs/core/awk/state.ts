/** The state of an awk program between two input lines, as plain JSON. */
import type { AwkValue } from './values.ts';

/** NaN, infinities and -0 are saved as strings, because JSON cannot represent them. */
type KeptValue = AwkValue | { readonly number: string };

export interface AwkState {
  readonly variables: readonly (readonly [string, KeptValue])[];
  readonly arrays: readonly (readonly [string, readonly (readonly [string, KeptValue])[]])[];
  /** Indexes of the rules whose range is open. */
  readonly openRanges: readonly number[];
  readonly fields: readonly string[];
  readonly record: string;
  readonly exitCode: number;
}

function keptValue(value: AwkValue): KeptValue {
  const isPlain = typeof value !== 'number' || (Number.isFinite(value) && !Object.is(value, -0));
  return isPlain ? value : { number: Object.is(value, -0) ? '-0' : String(value) };
}

function revived(kept: KeptValue): AwkValue {
  return typeof kept === 'object' && 'number' in kept ? Number(kept.number) : kept;
}

/** Serialises a table, preserving its order. */
export function keptTable(table: ReadonlyMap<string, AwkValue>): AwkState['variables'] {
  return [...table].map(([name, value]) => [name, keptValue(value)] as const);
}

/** The inverse of `saveTable`. */
export function tableOf(kept: AwkState['variables']): Map<string, AwkValue> {
  return new Map(kept.map(([name, value]) => [name, revived(value)]));
}
