/** Unformatted property values. */
import type { PropertySource } from '../dataset/effective.ts';

/** A value whose `kind` tells the formatter how to display it. */
export type PlainValue =
  | { readonly kind: 'word'; readonly text: string }
  /** A number without a unit. */
  | { readonly kind: 'exact'; readonly text: string }
  /** `bytes` shows 0 as `0B`, `number` as `0`. */
  | { readonly kind: 'bytes' | 'number'; readonly value: number }
  /** 0 means no quota. */
  | { readonly kind: 'quota'; readonly value: number }
  /** A count; undefined if unlimited or not tracked. */
  | { readonly kind: 'limit'; readonly value?: number }
  | { readonly kind: 'ratio'; readonly hundredths: number }
  /** Undefined if not available. */
  | { readonly kind: 'percent'; readonly value?: number }
  /** An unsigned 64-bit byte count; 0 means none. */
  | { readonly kind: 'extra'; readonly value: bigint }
  | { readonly kind: 'moment'; readonly atMs: number; readonly hasSeconds: boolean };

/** Wraps a percentage that may be unavailable. */
export function percent(value: number | undefined): PlainValue {
  return value === undefined ? { kind: 'percent' } : { kind: 'percent', value };
}

export interface SourcedValue {
  readonly value: PlainValue;
  readonly source: PropertySource;
}
