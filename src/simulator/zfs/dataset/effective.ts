/** Resolves the effective value of a dataset property and its source. */

import { findDatasetProperty } from '../dataset-properties.ts';
import type { DatasetProperty } from '../dataset-property-kinds.ts';
import type { Dataset } from '../dataset-types.ts';
import type { Pool } from '../types.ts';
import { lineage } from './names.ts';

export type PropertySource =
  | { readonly kind: 'local' | 'received' | 'default' | 'none' }
  | { readonly kind: 'inherited'; readonly from: string };

export interface EffectiveValue {
  /** The value in stored form. Numbers are exact decimals. */
  readonly value: string;
  readonly source: PropertySource;
}

/** The dataset's own local or received value. */
function ownValue(dataset: Dataset | undefined, property: string): EffectiveValue | undefined {
  const local = dataset?.properties[property];
  if (local !== undefined) return { value: local, source: { kind: 'local' } };
  const received = dataset?.received[property];
  return received === undefined ? undefined : { value: received, source: { kind: 'received' } };
}

function isInherited({ attribute }: DatasetProperty): boolean {
  return attribute === 'inherit' || attribute === 'onetime';
}

/** Returns the dataset's own value, else the nearest ancestor's, else the default. User properties are inherited. */
export function effectiveValue(pool: Pool, name: string, property: string): EffectiveValue {
  const known = findDatasetProperty(property);
  const candidates = !known || isInherited(known) ? lineage(name) : [name];
  for (const candidate of candidates) {
    const own = ownValue(pool.content.datasets[candidate], property);
    if (own)
      return candidate === name ? own : { value: own.value, source: { kind: 'inherited', from: candidate } };
  }
  return { value: known?.default ?? '', source: { kind: known?.default === undefined ? 'none' : 'default' } };
}

/** The effective value without its source. */
export function propertyValue(pool: Pool, name: string, property: string): string {
  return effectiveValue(pool, name, property).value;
}

/** The effective value of a size property in bytes; 0 if it is `none` or unset. */
export function sizeProperty(pool: Pool, name: string, property: string): number {
  const value = propertyValue(pool, name, property);
  return value === 'none' || value === '' ? 0 : Number(value);
}

/** The dataset's mount point: a path, `legacy`, `none`, or `-` for a volume. */
export function mountpointOf(pool: Pool, name: string): string {
  if (pool.content.datasets[name]?.type === 'volume') return '-';
  const { value, source } = effectiveValue(pool, name, 'mountpoint');
  if (value === 'legacy' || value === 'none') return value;
  const from = source.kind === 'inherited' ? source.from : name;
  const base = source.kind === 'default' ? `/${name}` : value + name.slice(from.length);
  const path = base.replace(/\/+/g, '/').replace(/(?<=.)\/$/, '');
  const altroot = pool.properties.altroot;
  return altroot === undefined || altroot === '-' ? path : `${altroot}${path === '/' ? '' : path}`;
}
