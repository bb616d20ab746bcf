/** Types for ZFS property values before they are formatted for display. */
import type { PropertySource } from '../dataset/effective.ts';

/**
 * A value whose `kind` tells the formatter how to display it. `word` is plain text, `ratio` a factor such as the
 * compression ratio, and `moment` a date and time.
 */
export type PlainValue =
  | { readonly kind: 'word'; readonly text: string }
  /** A number that is printed in full, without a unit suffix, such as a GUID. */
  | { readonly kind: 'exact'; readonly text: string }
  /** A size or count that is abbreviated with a unit suffix. `bytes` shows 0 as `0B`, `number` as `0`. */
  | { readonly kind: 'bytes' | 'number'; readonly value: number }
  /** A quota or reservation in bytes; 0 means none. */
  | { readonly kind: 'quota'; readonly value: number }
  /** A count; undefined if unlimited or not tracked. */
  | { readonly kind: 'limit'; readonly value?: number }
  | { readonly kind: 'ratio'; readonly hundredths: number }
  /** A percentage; undefined if not available. */
  | { readonly kind: 'percent'; readonly value?: number }
  /** Additional space (`expandsize`, `checkpoint`) as an unsigned 64-bit byte count; 0 means none. */
  | { readonly kind: 'extra'; readonly value: bigint }
  | { readonly kind: 'moment'; readonly atMs: number; readonly hasSeconds: boolean };

/** Wraps a percentage that may be unavailable. */
export function percent(value: number | undefined): PlainValue {
  return value === undefined ? { kind: 'percent' } : { kind: 'percent', value };
}

/** A property value with its source, such as local, inherited or default. */
export interface SourcedValue {
  readonly value: PlainValue;
  readonly source: PropertySource;
}
